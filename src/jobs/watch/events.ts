/**
 * What a watch observes, besides the brokers and partitions. Times are in ns since the run began. The
 * verdict follows from these events alone: see evidence/index.ts.
 */

import type { AclRule } from '../../model/cluster/description.ts';
import type { GroupState } from '../../model/cluster/partitions.ts';
import type { Changes } from '../../model/history/changes.ts';
import type { EventFields } from '../../model/history/validate.ts';
import { type Finding, findingStates, statementNames } from './evidence/finding.ts';

type Pairs<Value> = [name: string, value: Value][];

export type Observed =
  | ({ kind: 'watch-began' } & WatchFacts)
  | { kind: 'silent-brokers'; brokers: [id: number, silence: Silence][] }
  | { kind: 'min-isr'; topics: Changes<number> }
  /**
   * The high watermarks of the partitions whose leader answered. After an election, `epochEnds` says where
   * the previous leader epoch ends in the log of the new leader.
   */
  | { kind: 'log-ends'; ends: Changes<StoredOffset>; epochEnds: Pairs<StoredOffset> }
  /** For each of `askedMs`, the time of the first record at or after it; null if there is none. */
  | { kind: 'past-writes'; askedMs: number[]; foundMs: Pairs<(number | null)[]> }
  /** `recent` has the first record of the last minutes. A retention without a limit is null. */
  | { kind: 'logs-before'; starts: Pairs<number>; recent: Pairs<number>; retention: Pairs<StoredRetention> }
  | { kind: 'logs-after'; starts: Pairs<number> }
  /** `commits` are named "partition group". The log start offsets were read before the groups. */
  | {
      kind: 'group-states';
      askedNs: number;
      groups: Changes<StoredGroup>;
      commits: Changes<number>;
      starts: Changes<number>;
    }
  /** Retention by time may delete the records below these offsets before the next sample. */
  | { kind: 'expiry'; boundaries: Changes<number> }
  /** Where the transactions begin that have been open since the change. */
  | { kind: 'open-transactions'; starts: Pairs<number> }
  | { kind: 'lowered-retention'; boundaries: Pairs<number>; bySize: string[] }
  /** What has become stricter since the start, by its description. Other settings and ACLs are not stored. */
  | { kind: 'restrictions'; source: string; askedNs: number; found: Changes<StoredRestriction> }
  | { kind: 'withdrawn-acls'; pauseMs: number; acls: Changes<WithdrawnAcl> }
  /** An acknowledged write to a broker that has joined, and so has no partition of the test topic. */
  | { kind: 'extra-write'; broker: number; invokedNs: number; completedNs: number }
  | { kind: 'unprobed-brokers'; brokers: number[]; reason: string }
  | ({ kind: 'new-client' } & NewClient)
  | { kind: 'ca-renewed' }
  | { kind: 'operator-warning'; quote: string }
  /** The watch has stopped waiting for the user's clients to resume, or for everything. */
  | { kind: 'awaited'; what: 'writes' | 'groups' }
  | { kind: 'awaited'; what: 'all'; isHealthy: boolean; groupPauseMs: number };

export interface WatchFacts {
  topic: string;
  kafkaVersion: string;
  allowed: readonly string[];
  /** The longest outage of Kafka that the user accepts. */
  limitMs: number | null;
  /** Whether the login may describe them. Kafka leaves out the others, without an error. */
  visible: { allTopics: boolean; allGroups: boolean };
  /** Why the brokers cannot report these. */
  unsupported: Partial<Record<'leaderEpochs' | 'groups' | 'acls' | 'followers', string | undefined>>;
}

export interface Silence {
  /** When the broker last answered. */
  sinceNs: number;
  /** When that was noticed. */
  noticedNs: number;
  /** Whether its port was closed, as that of a stopped process is. */
  isClosed: boolean;
  /**
   * Whether it has joined an ISR since. Then it runs, but cannot be reached from here, like a pod that is not
   * ready yet.
   */
  hasJoinedIsr: boolean;
  /** Why the certificates or the login of the watch do not fit. Other clients may still be served. */
  refusal?: string | undefined;
}

export type StoredOffset = [offset: number, leaderEpoch: number];
type StoredRetention = [ms: number | null, bytes: number | null];
export type StoredGroup = Omit<GroupState, 'offsets' | 'caughtUp'> & { caughtUp?: string[] };
export type WithdrawnAcl = Pick<AclRule, 'permission' | 'resourceName'>;

export interface StoredRestriction {
  kind: 'setting' | 'acl' | 'quota';
  /** False if it may be meant for other clients: Kafka does not say who uses a topic. */
  isTargeted: boolean;
  /** Whom it can stop: the producers of "topic", or the consumers of "topic group". */
  stops: string[];
}

export interface NewClient {
  /** `refused`: by a broker or an identity provider. `untested`: kafka-chaos could not read its own login. */
  result: 'connected' | 'refused' | 'untested' | 'unreachable';
  hasLogin: boolean;
  error?: string;
}

export type WatchEvent =
  | Observed
  /** Until 0.4.0, a watch stored what it concluded. This one replaces an earlier one with that text. */
  | ({ kind: 'finding'; replaces?: string } & Finding)
  /**
   * The user's topics were polled every `resolutionMs` or more often. The `broken` partitions could not be
   * written before the change.
   */
  | { kind: 'topics-observed'; resolutionMs: number; broken: string[]; movedLeaders: number }
  /**
   * A broker that had none of the user's replicas was stopped. It had replicas of these `partitions` of the
   * test topic.
   */
  | {
      kind: 'empty-broker-stopped';
      broker: number;
      partitions: number[];
      fromNs: number;
      toNs: number | null;
    }
  /** A watch could not reach a leader that may have served other clients. */
  | { kind: 'blind-spot'; reason: string; fromNs: number; toNs: number };

declare module '../../base/extension-types.ts' {
  interface AddedEvents {
    watch: WatchEvent;
  }
}

export const events: EventFields<WatchEvent> = {
  'watch-began': {
    topic: 'string',
    kafkaVersion: 'string',
    allowed: 'array',
    visible: 'object',
    unsupported: 'object',
  },
  'silent-brokers': { brokers: 'array' },
  'min-isr': { topics: 'object' },
  'log-ends': { ends: 'object', epochEnds: 'array' },
  'past-writes': { askedMs: 'array', foundMs: 'array' },
  'logs-before': { starts: 'array', recent: 'array', retention: 'array' },
  'logs-after': { starts: 'array' },
  'group-states': { askedNs: 'time', groups: 'object', commits: 'object', starts: 'object' },
  expiry: { boundaries: 'object' },
  'open-transactions': { starts: 'array' },
  'lowered-retention': { boundaries: 'array', bySize: 'array' },
  restrictions: { source: 'string', askedNs: 'time', found: 'object' },
  'withdrawn-acls': { pauseMs: 'number', acls: 'object' },
  'extra-write': { broker: 'number', invokedNs: 'time', completedNs: 'time' },
  'unprobed-brokers': { brokers: 'array', reason: 'string' },
  'new-client': { result: ['connected', 'refused', 'untested', 'unreachable'], hasLogin: 'boolean' },
  'ca-renewed': {},
  'operator-warning': { quote: 'string' },
  awaited: { what: ['writes', 'groups', 'all'] },
  finding: { statement: statementNames, state: findingStates, text: 'string' },
  'topics-observed': { resolutionMs: 'number', broken: 'array', movedLeaders: 'number' },
  'empty-broker-stopped': { broker: 'number', partitions: 'array', fromNs: 'time', toNs: 'number or null' },
  'blind-spot': { reason: 'string', fromNs: 'time', toNs: 'time' },
};
