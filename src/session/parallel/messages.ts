/**
 * What a command and its workers tell each other. Plans are plain data: an experiment names the files that
 * have functions, and the worker imports them.
 */

import type { Run } from '../../judge/formats/run-json.ts';
import type { Event } from '../../model/history/entry.ts';
import type { RunPlan } from '../../runner/run.ts';
import type { DriverRequest } from '../prepare-driver.ts';
import type { PackedError } from './pack-error.ts';

export interface Assignment {
  kind: 'run';
  plan: RunPlan;
  driver: DriverRequest;
  suiteId: string;
  /** The command has read files and options that the worker never sees. */
  secrets: readonly string[];
}

export type ToWorker = Assignment | { kind: 'interrupt' } | { kind: 'clean-up' };

export type FromWorker =
  | { kind: 'say' | 'progress'; line: string }
  | { kind: 'happened'; event: Event }
  | { kind: 'ended'; run: Run }
  /** It can come long after the run with this folder has ended, until the worker has cleaned up. */
  | { kind: 'revised'; folder: string; run: Run }
  | { kind: 'cleaned-up' }
  | { kind: 'failed'; errors: PackedError[] };
