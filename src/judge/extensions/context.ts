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
  /** null unless `watch` measured the run. */
  change: { maxOutageMs: number | null } | null;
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
