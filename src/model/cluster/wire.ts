/**
 * What the proxy sees of a service's own requests: names, offsets and times, but never the contents of
 * records or logins. Equal observations within half a second become one event, so that a client which retries
 * in a tight loop cannot fill the history. `broker` is the name of a node, and `source` is one such as
 * "orders-0".
 */

/**
 * `ok`, or the name of Kafka's error, or why there was no response: the client `gave-up` and closed the
 * connection, the broker or the network `closed` it, or the request was still `open` when the run ended.
 */
export type WireOutcome = 'ok' | 'gave-up' | 'closed' | 'open' | Uppercase<string>;

/** With all but `classic`, the brokers choose the session timeout. */
export const groupProtocols = ['classic', 'consumer', 'streams', 'share'] as const;
export type GroupProtocol = (typeof groupProtocols)[number];

/** What the requests of a client show of its library and its settings. Each of its groups has its own. */
export interface WireClient {
  clientId: string;
  software?: string;
  version?: string;
  group?: string;
  groupProtocol?: GroupProtocol;
  isStaticMember?: boolean;
  sessionMs?: number;
  rebalanceMs?: number;
  fetchWaitMs?: number;
  isReadCommitted?: boolean;
  acks?: number;
  /** The timeout in its Produce requests. */
  produceTimeoutMs?: number;
  isIdempotent?: boolean;
  transactionMs?: number;
}

/** Replaces the earlier states of the client, in which it may have had no group yet. */
export function rememberClient<Client extends Pick<WireClient, 'clientId'> & { group?: string | undefined }>(
  clients: Map<string, Client>,
  client: Client,
): void {
  clients.delete(JSON.stringify([client.clientId, undefined]));
  clients.set(JSON.stringify([client.clientId, client.group]), client);
}

/** `isOther`: it is about another `service` of a Compose project, and not about the tested one. */
export type WireEventBody = WireObservation & { isOther?: true; service?: string };

type WireObservation =
  /** Some requests were not recorded, so the absence of an event proves nothing in this run. */
  | { kind: 'wire-gap' }
  /** Recorded when it changes, and at the start of each run that a running service continues into. */
  | ({ kind: 'wire-client' } & WireClient)
  /** `count` requests have ended in the same way. The slowest lasted from `fromNs` to `toNs`. */
  | {
      kind: 'wire-requests';
      broker: string;
      /** Such as "Produce". */
      api: string;
      outcome: WireOutcome;
      count: number;
      fromNs: number;
      toNs: number;
      /** For Produce. */
      topics?: string[];
    }
  /** A response named another broker than before for a source, or for the `group` or the `transaction`. */
  | { kind: 'wire-told'; about: string; broker: string; atNs: number }
  /** A member has learned of a new generation of its group, which the newer protocols call an epoch. */
  | { kind: 'wire-generation'; group: string; generation: number; atNs: number }
  /**
   * The last commit with this outcome. It was sent at `fromNs`, while `openWrites` had no response. For a
   * share group, it is the offset after the last record that a request has accepted.
   */
  | {
      kind: 'wire-commit';
      group: string;
      source: string;
      offset: number;
      outcome: WireOutcome;
      fromNs: number;
      toNs: number;
      openWrites: number;
      isTransactional?: true;
    }
  /** The response to OffsetFetch. The offset is -1 if the group has none. */
  | { kind: 'wire-offset'; group: string; source: string; offset: number; atNs: number }
  /**
   * The lowest offset from which the service fetched, when it did so, and the highest. The `group` is known
   * if the client id has joined exactly one.
   */
  | { kind: 'wire-fetch'; source: string; group?: string; offset: number; atNs: number; highest: number }
  /**
   * `opened` new connections, and `failed` that ended before they reached the broker. `open` exist now.
   * Recorded when they change, and at the start of each run. While a link `isRefusing` connections, attempts
   * cannot be counted.
   */
  | {
      kind: 'wire-connections';
      broker: string;
      opened: number;
      failed: number;
      open: number;
      isRefusing?: true;
    }
  /** Brokers have handed out `created` new producer ids. A new epoch of a known id does not count. */
  | { kind: 'wire-producers'; created: number };

declare module '../../base/extension-types.ts' {
  interface AddedEvents {
    wire: WireEventBody;
  }
}
