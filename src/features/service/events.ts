/**
 * What a history records about a service: its inputs and outputs, its instances and its consumer group.
 * The kinds keep their earlier prefix, because programs that call `readHistory` compare them.
 */

import type { Usage } from '../../base/process-usage.ts';
import type { GroupMember } from '../../model/cluster/group-member.ts';
import type { WireEventBody } from '../../model/cluster/wire.ts';
import { type OperationOutcome, outcomes } from '../../model/history/entry.ts';
import type { EventFields } from '../../model/history/validate.ts';
import type { Chain } from './chain.ts';
import { type OddRecordKind, oddRecordKinds } from './odd-records.ts';

const instanceSignals = ['SIGTERM', 'SIGKILL', 'SIGSTOP'] as const;
export type InstanceSignal = (typeof instanceSignals)[number];

export const guarantees = ['exactly-once', 'at-least-once'] as const;
export type Guarantee = (typeof guarantees)[number];
export const serviceStates = ['caught-up', 'stuck', 'behind'] as const;
/**
 * Only `judged` inputs have to come out, and `aborted` ones must not. `trailing` ones show that the service
 * has passed all others.
 */
const inputRoles = ['warm-up', 'judged', 'left-out', 'aborted', 'trailing'] as const;
export type InputRole = (typeof inputRoles)[number];
/** What an output lacks that all outputs had before any fault. */
export const outputDefects = ['empty-value', 'no-id-in-value', 'no-id-in-key'] as const;
export type OutputDefect = (typeof outputDefects)[number];

/** Why no partitions are added to the topics of a service. */
export const growthObstacles = ['state', 'other-reader'] as const;
export type GrowthObstacle = (typeof growthObstacles)[number];

/** By partition, such as "orders-0". */
export type Offsets = Record<string, number>;

/** An input without output, at a place that the group of the service has not passed. */
export interface WaitingInput {
  number: number;
  source: string;
  offset: number;
}

export type ServiceEventBody =
  | WireEventBody
  /**
   * An input of a service was sent at `sentNs`, and has its result now. `source` is its topic and partition,
   * and `key` a checksum of its key.
   */
  | {
      kind: 'input';
      number: number;
      role: InputRole;
      source: string;
      key: number;
      sentNs: number;
      outcome: OperationOutcome;
      offset?: number;
      /** The id that the service has returned for it. */
      id?: string;
    }
  /**
   * A committed record came out of a service, for the inputs with these numbers. With a `defect`, it is no
   * copy of them.
   */
  | {
      kind: 'output';
      numbers: number[];
      partition: number;
      offset: number;
      key: number;
      defect?: OutputDefect;
      /** Where it appeared, if the service has several sinks. */
      outlet?: string;
      /** For a result of the output command: it appeared after this time, and its position means nothing. */
      sinceNs?: number;
      /** It came this much after the check of its run, and was added to the history afterwards. */
      lateMs?: number;
    }
  /** The output command has ended. With an `error`, what it printed was ignored. */
  | { kind: 'output-queried'; startedNs: number; error?: string }
  /** The store was emptied, and the results of these inputs have not returned so far. */
  | { kind: 'results-deleted'; numbers: number[] }
  /** At the end, the results of their keys had gone back, and did not include these inputs. */
  | { kind: 'results-overwritten'; numbers: number[] }
  /** An input appeared in a dead-letter topic. */
  | { kind: 'dead-letter'; number: number }
  /** At the end, an input that was sent over HTTP was found in the partition `source` of the relay. */
  | { kind: 'input-relayed'; number: number; source: string; offset: number; key: number }
  /** An input appeared in a topic between two services of a chain at `atNs`. */
  | { kind: 'input-passed'; number: number; source: string; offset: number; key: number; atNs: number }
  /** A container of another service of the Compose project has ended. */
  | { kind: 'neighbour-exited'; service: string }
  /** A fault has written a second copy of an input, or an odd record with a new number. */
  | { kind: 'odd-input'; oddity: OddRecordKind; number: number; source: string; offset: number }
  /** The service had no output, so the rest of the method was left out. */
  | { kind: 'steps-skipped' }
  /** From now on, inputs come at this multiple of the usual rate. */
  | { kind: 'inputs-scaled'; factor: number }
  /** A fault has added these input partitions. */
  | { kind: 'partitions-added'; sources: string[]; obstacle?: GrowthObstacle }
  /** The service has tried to connect to an IP address that the brokers no longer have. */
  | { kind: 'old-address-dialed' }
  /** An open transaction hid the output of a partition for `waitedMs`, and has now been aborted. */
  | { kind: 'output-blocked'; partition: number; waitedMs: number }
  | {
      kind: 'pipeline-began';
      input: string[];
      output: string;
      expect: Guarantee;
      anyOrder: boolean;
      /** Missing for one result for each input. Otherwise, `output` events are translations. */
      results?: string;
      /** Without results: the usual time between two commits of a partition. */
      commitIntervalMs?: number;
      /** The warm-up saw several outputs for each input, and any one of them is enough. */
      hasOtherOutputs?: true;
      /** Present if the inputs are HTTP requests. `relay` is the topic to which the API writes them. */
      http?: { relay?: string };
      chain?: Chain;
      /** With several sinks, those that each input must reach together. */
      together?: string[];
      deadLetters?: string[];
      /** The experiments that the service has been through since it was started. */
      earlierFailures?: string[];
      /** Inputs a second that it handled in the warm-up, if it showed a limit. */
      capacity?: number;
      /** It got the lowered rate of an earlier night. */
      isRateLow?: true;
      isCapacityUnknown?: true;
      /** The id of input 0, in the form that the records have. Every id ends with the number of its input. */
      firstId?: string;
    }
  /** A service has printed an error. The lower its `rank`, the more it tells. */
  | {
      kind: 'pipeline-error';
      service: string;
      line: string;
      rank: number;
      /** How many similar lines this event stands for. The last of them was printed `agoMs` earlier. */
      count?: number;
      agoMs?: number;
      /** It comes from a service of the Compose project other than the tested one. */
      isOfOther?: true;
    }
  /** A worker of Kafka Connect has logged that it leaves tasks unassigned for `delayMs`. */
  | { kind: 'tasks-delayed'; service: string; delayMs: number }
  /** What all instances hold together. */
  | ({ kind: 'pipeline-usage' } & Usage)
  /** An instance of the service ended by itself. */
  | { kind: 'pipeline-restarted'; instance: number; reason: string }
  /**
   * `absent` are inputs that have not come out, and are not in the log. `problems` are those of the user's
   * function, if there is one.
   */
  | {
      kind: 'pipeline-ended';
      state: (typeof serviceStates)[number];
      absent: number[];
      problems: string[] | null;
      /** If present, the service is stuck only because of these. */
      waiting?: WaitingInput[];
      /** What the tested service has printed last, apart from the routine errors of its library. */
      lastLine?: string;
    }
  /** The service had processed the inputs below these offsets at least `ageMs` ago. */
  | { kind: 'old-work'; offsets: Offsets; ageMs: number }
  /** All judged inputs are below these offsets. From now on, the service has `limitMs` to commit them. */
  | { kind: 'service-caught-up'; offsets: Offsets; limitMs: number }
  /**
   * The members of the service's group or their input partitions have changed, as its coordinator reports
   * them.
   */
  | { kind: 'pipeline-group'; group: string; isStable: boolean; members: GroupMember[] }
  /** The committed offset of that group has changed for the input partition `source`. */
  | { kind: 'pipeline-committed'; group?: string; source: string; offset: number }
  /** An instance got a signal at `signalledNs`, and has now exited or is frozen. */
  | { kind: 'pipeline-interrupted'; instance: number; signal: InstanceSignal; signalledNs: number };

declare module '../../base/extension-types.ts' {
  interface AddedEvents {
    service: ServiceEventBody;
  }
}

export const events: EventFields<ServiceEventBody> = {
  'wire-gap': {},
  'wire-client': { clientId: 'string' },
  'wire-requests': { broker: 'string', api: 'string', outcome: 'string', count: 'number', toNs: 'number' },
  'wire-told': { about: 'string', broker: 'string', atNs: 'number' },
  'wire-generation': { group: 'string', generation: 'number', atNs: 'number' },
  'wire-commit': { source: 'string', offset: 'number', outcome: 'string', toNs: 'number' },
  'wire-offset': { source: 'string', offset: 'number', atNs: 'number' },
  'wire-fetch': { source: 'string', offset: 'number', atNs: 'number', highest: 'number' },
  'wire-connections': { broker: 'string', opened: 'number', failed: 'number', open: 'number' },
  'wire-producers': { created: 'number' },
  input: {
    number: 'number',
    role: inputRoles,
    source: 'string',
    key: 'number',
    sentNs: 'time',
    outcome: outcomes,
  },
  output: { numbers: 'array', partition: 'number', offset: 'number', key: 'number' },
  'output-queried': { startedNs: 'time' },
  'results-deleted': { numbers: 'array' },
  'results-overwritten': { numbers: 'array' },
  'dead-letter': { number: 'number' },
  'input-relayed': { number: 'number', source: 'string', offset: 'number', key: 'number' },
  'input-passed': { number: 'number', source: 'string', offset: 'number', key: 'number', atNs: 'time' },
  'neighbour-exited': { service: 'string' },
  'odd-input': { oddity: oddRecordKinds, number: 'number', source: 'string', offset: 'number' },
  'steps-skipped': {},
  'inputs-scaled': { factor: 'number' },
  'partitions-added': { sources: 'array' },
  'old-address-dialed': {},
  'output-blocked': { partition: 'number', waitedMs: 'number' },
  'pipeline-began': { input: 'array', output: 'string', expect: guarantees, anyOrder: 'boolean' },
  'pipeline-error': { service: 'string', line: 'string', rank: 'number' },
  'pipeline-restarted': { instance: 'number', reason: 'string' },
  'tasks-delayed': { service: 'string', delayMs: 'number' },
  'pipeline-usage': {},
  'pipeline-ended': { state: serviceStates, absent: 'array' },
  'old-work': { offsets: 'object', ageMs: 'number' },
  'service-caught-up': { offsets: 'object', limitMs: 'number' },
  'pipeline-group': { group: 'string', isStable: 'boolean', members: 'array' },
  'pipeline-committed': { source: 'string', offset: 'number' },
  'pipeline-interrupted': { instance: 'number', signal: instanceSignals, signalledNs: 'time' },
};
