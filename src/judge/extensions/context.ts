/** What features know about the rest of a run. They cannot import `Run`, which consists of their results. */

import type { Evidence } from '../../model/history/entry.ts';
import type { NamedNode } from '../../model/history/measures/recovery.ts';
import type { Availability, Window } from '../../model/history/measures/windows.ts';
import type { WriteLedger } from '../../model/history/write-ledger.ts';
import type { MeasureOptions } from './measure-options.ts';

export interface MeasureContext extends MeasureOptions {
  partitions: readonly number[];
  nodes: readonly NamedNode[];
  readableEveryMs: number;
  /** All writes to the test topic so far. */
  ledger: WriteLedger;
}

export interface Workload {
  applications: readonly { client: string; acks?: string; idempotent?: boolean | undefined }[];
  serviceHealth?: object | undefined;
  service?:
    | {
        known?: string | undefined;
        command?: string | undefined;
        composeService?: string | undefined;
        composeServices?: string[] | undefined;
        rate?: number | undefined;
      }
    | undefined;
}

export interface RunContext {
  workload: Workload;
  objectives?:
    | {
        clients: readonly string[];
        forcesOutage: boolean;
        maxOutageMs?: number | undefined;
        traits?: { serviceClient?: string | undefined } | undefined;
      }
    | undefined;
  cluster: { nodes: readonly NamedNode[]; images: Readonly<Record<string, string>> };
  faults: readonly {
    kind: string;
    injectedAtMs: number;
    healedAtMs?: number | null;
    evidence?: Evidence;
    healingEvidence?: Evidence | null;
  }[];
  actions: readonly object[];

  /** The writes of the probe. */
  produce: Availability;
  harness: {
    troubles: readonly { task?: string | undefined }[];
    noiseBeforeFault: readonly Window[];
    notes: readonly { what: string; hasProxyError?: true | undefined }[];
  };
}

export interface JudgedContext extends RunContext {
  expectations: readonly { measure?: string | undefined; bound: string }[];
}

/** What the shared checks and pages need to know about the run of a job. */
export interface Circumstances {
  /** For results of earlier versions, which have no objectives. */
  maxOutageMs?: number | undefined;
  /** Limits from options of the job, by measure. They replace all others. */
  limits?: Record<string, number>;
  /** The cluster is the user's: it has its own CPUs and other records, and no experiment is judged. */
  isUsersCluster?: boolean;
  /** Every run has a kafkajs group, but in this one nobody has asked about it. */
  ignoresOwnGroup?: boolean;
  /** Each restart is then an outage by design, so no topic counts as too weak. */
  hasSingleBroker?: boolean;
  /** Names or patterns of topics that may be unavailable. */
  allowedTopics?: readonly string[];
  /** Topics whose outages do not count, because they began before the run. */
  brokenTopics?: readonly string[];
  /** The time between two polls of the user's topics. */
  topicResolutionMs?: number | undefined;
  /** Outages that the procedure causes by design. `--max-outage` does not limit them. */
  expectedOutages?: readonly { measure: string; subject: string; reason: string }[];
  /** What else to do about an outage of Kafka, as a sentence. */
  adviceOnOutage?: string;
}
