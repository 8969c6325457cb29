/** The writes to a cluster with a past, and what its replicas hold at the end. */

/** How the keys got into the cluster. The rule is the same for all, but a finding names them. */
export const origins = [
  'moved replica',
  'added partition',
  'topic created again',
  'old record',
  'compacted key',
  'new producer',
  'transaction',
  'dynamic setting',
  'remote segment',
] as const;
export type Origin = (typeof origins)[number];

/** A partition. The dynamic settings of the brokers are one, too. */
export interface Place {
  topic: string;
  partition: number;
}

export interface LedgerEntry extends Place {
  key: string;
  /** null deletes the key. */
  value: string | null;
}

export type PastEvent =
  /** The entries of a transaction are visible together or not at all. An aborted one counts as `fail`. */
  | {
      kind: 'past-write';
      origin: Origin;
      entries: LedgerEntry[];
      outcome: 'ok' | 'fail' | 'unknown';
      /** The id that Kafka has just given to a new producer. */
      producerId?: number;
    }
  /** The last committed value of each key in a replica. `broker` is null if the partition does not exist. */
  | ({ kind: 'past-read'; broker: number | null; values: Record<string, string> } & Place)
  /** A part of the past could not be read to its end, so it is not judged. */
  | { kind: 'past-unread'; topic: string; why: string }
  /** No coordinator will end the open transaction that begins at this offset. */
  | ({ kind: 'past-hanging'; offset: number } & Place)
  /** Work failed since `fromNs`, with all replicas in sync. `when` is null before the first step. */
  | {
      kind: 'work-stalled';
      work: string;
      when: string | null;
      failures: number;
      error: string;
      fromNs: number;
    };
