import type { Access, Login } from '../access.ts';
import type { Node } from '../topology.ts';

/** Permissions can be taken from the clients. */
export interface Acls {
  /** The name of the clients in Kafka's ACLs. */
  user: string;
  /** Users whose permissions can be tried, and how each gets in. */
  tried: ReadonlyMap<string, Access>;
}

/** Each listener of a broker has its own certificate. */
export const listeners = ['clients', 'brokers'] as const;
export type Listener = (typeof listeners)[number];

export interface Certificates {
  /**
   * Gives a running broker a new certificate, which lasts a year by default.
   * @throws EnvironmentError if Kafka refuses it
   */
  replace(
    node: Node,
    listener: Listener,
    options: { expiresInMs?: number; isTrusted?: boolean },
  ): Promise<void>;
  /** What the broker shows to a new connection. `isTrusted`: clients and brokers know who signed it. */
  read(node: Node, listener: Listener): Promise<{ expiresAt: Date; isTrusted: boolean }>;
}

export interface Logins {
  /** Changes the password of a user that belongs to this cluster alone. */
  setPassword(login: Login): Promise<void>;
}

/** The quota `producer_byte_rate` of client ids. */
export interface Quotas {
  has(clientId: string): Promise<boolean>;
  /** @param bytesPerSecond for each broker; null removes the quota */
  set(clientId: string, bytesPerSecond: number | null): Promise<void>;
  /** @returns for each broker that responds, how long it tells a producer with this id to wait now */
  measureThrottleMs(clientId: string): Promise<number[]>;
}
