import type { Access } from '../access.ts';
import type { PingOptions, PingResult } from '../ping.ts';
import type { RequestReport, RequestRule } from '../requests.ts';
import type { Link, Node } from '../topology.ts';
import type { WireEventBody } from '../wire.ts';
import type { Switches } from './switches.ts';

export interface Pings {
  /** Pings a node's main service, not over any link. */
  node(node: Node, options?: Partial<PingOptions>): Promise<PingResult>;
  /** Pings the destinations of links over the links. @returns one result for each link, in the same order */
  links(links: readonly Link[], options: PingOptions): Promise<PingResult[]>;
}

export type Direction = 'requests' | 'answers' | 'both';

export interface Links {
  /** Closes the connections, and refuses new ones. */
  refuse(links: readonly Link[]): Switches;
  /** Delivers nothing. */
  silence(links: readonly Link[], direction: Direction): Switches;
  /** Describes the damage of all damaged links, by name. */
  damaged(): Promise<Map<string, string>>;
  /** Who knows of the damage, for evidence. */
  witness: string;
}

/** https://github.com/Shopify/toxiproxy#toxics */
export interface Toxic {
  type: 'latency' | 'bandwidth' | 'slow_close' | 'timeout' | 'reset_peer' | 'slicer' | 'limit_data';
  attributes: Record<string, number>;
}

export interface Toxics {
  /** The address of Toxiproxy's API; empty if there is none for others. */
  address: string;
  add(links: readonly Link[], toxic: Toxic, direction: Direction): Switches;
}

/** Links that carry Kafka's protocol without TLS. */
export interface Requests {
  add(
    links: readonly Link[],
    rule: RequestRule,
  ): Switches & {
    /** While it is on: a report for each proxy server. */
    readReports(): Promise<RequestReport[]>;
  };
}

/** A run begins with `start` for a new service, or with `continue`. Both discard the earlier events. */
export type WireStep = 'start' | 'continue' | 'poll' | 'end';

/** The links of a service, whose requests are recorded. */
export interface Wire {
  /** Where the service has to connect. A Compose project has its gateway instead. */
  access?: Access;
  /** Returns the events since the last call. All times are on the clock of the proxy. */
  take(step: WireStep): Promise<{ nowNs: number; events: WireEventBody[] }>;
}

export interface IdleConnections {
  /**
   * Drops all further requests of a connection that has sent nothing for `idleMs`. `off` closes it.
   * @param spared the client ids that are not affected
   */
  forget(links: readonly Link[], idleMs: number, spared: RegExp): Switches;
}

export interface Capacity {
  /**
   * Limits what each broker can send over all its links together, and what it can receive. The limit stays,
   * and is no fault.
   */
  limit(bytesPerSecond: number): Promise<void>;
}

export interface Packets {
  /** Loses this percentage of the packets, at random. Connections stay open. */
  lose(links: readonly Link[], percent: number, direction: Direction): PacketSwitches;
}

export interface PacketSwitches extends Switches {
  /** How many packets were lost so far. */
  countLost(): Promise<number>;
}

/** Like a pulled cable: all packets are lost, and no connection is closed. */
export interface Network {
  isConnected(node: Node): Promise<boolean>;
  disconnect(node: Node): Promise<void>;
  /** Does nothing if the node is connected. */
  connect(node: Node): Promise<void>;
}

export const dnsFailures = ['time-out', 'fail', 'slow'] as const;

export interface DnsDamage {
  lookups: (typeof dnsFailures)[number];
  /** Of each response, if lookups are slow. */
  delayMs?: number | undefined;
}

export interface Lookup {
  /** "No such host" is an answer. */
  outcome: 'answered' | 'failed' | 'timed out';
  ms: number;
}

/** The DNS lookups of all programs in one network. The DNS server is never touched. */
export interface Resolver {
  damage(damage: DnsDamage): Switches;
  /** Makes a real lookup, without any cache. */
  lookUp(timeoutMs: number): Promise<Lookup>;
  /** @returns a text that changes when the network is replaced, which ends its damage */
  identifyNetwork(): Promise<string | undefined>;
}

export interface Dns {
  getResolver(node: Node): Resolver;
}
