/** Beside the records of the user or of a feature, reports must say when they mean the test topic. */
import { askFeatures } from './features.ts';
import type { MeasuredRun } from './measures.ts';

export const hasOtherRecords = (run: MeasuredRun): boolean =>
  run.change !== null || askFeatures(run, ({ hasOwnRecords }) => hasOwnRecords).includes(true);

export const nameRecords = (runs: readonly MeasuredRun[]): string =>
  runs.some(hasOtherRecords) ? 'Test records' : 'Records';
