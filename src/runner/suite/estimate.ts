/** Estimates how long runs take. The constants are typical for a machine with two CPUs. */
import { changeFaultDuration } from '../experiment/fault-duration.ts';
import { expandMethod, type Step } from '../method.ts';
import { listDeclarations } from '../participants/index.ts';
import type { Planned } from './plan.ts';

/** For the boot, the warm-up, the recovery and the final read. */
const overheadMs = 42_000;
/** Light workloads share their clusters, and start all clients at once. */
const lightShare = 0.6;
const stepMs = 3_000;
const slowStepsMs: Partial<Record<Step['do'], number>> = {
  'await-writable': 8_000,
  'await-output': 12_000,
  'await-clients': 25_000,
  'await-load': 60_000,
  'restart-brokers': 60_000,
  roll: 50_000,
  migrate: 40_000,
  replace: 25_000,
};

export function estimateMs({ experiment: written, settings }: Planned, seed: number): number {
  const { method, workload } = changeFaultDuration(written, settings);
  const stepsMs = expandMethod(method, seed).map((step) =>
    step.do === 'wait' ? step.durationMs : (slowStepsMs[step.do] ?? stepMs),
  );
  const startMs = listDeclarations(written).reduce((sum, { extraMs = 0 }) => sum + extraMs, overheadMs);
  return stepsMs.reduce((sum, ms) => sum + ms, workload.isLight ? lightShare * startMs : startMs);
}
