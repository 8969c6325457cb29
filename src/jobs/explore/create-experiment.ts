import { defineEssential } from '../../runner/experiment/essential.ts';
import { intact } from '../../runner/experiment/expectation.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { checkExperiment } from '../../runner/experiment/validate-mode.ts';
import type { ScheduledFault } from '../../runner/steps/schedule.ts';
import { backWithinMs, type ClientActivity, observeMs } from './missing-client.ts';
import { listRoundSteps, splitRounds } from './rounds.ts';

/** What a search judges besides the test topic. */
export interface Subject {
  hasService?: boolean | undefined;
  hasPast?: boolean | undefined;
}

/** Turns a schedule into an experiment. */
export function createExperiment(
  name: string,
  shows: string,
  faults: readonly ScheduledFault[],
  {
    client,
    hasService,
    hasPast,
    ...how
  }: Subject & {
    optional?: boolean;
    healInOrder?: boolean;
    /** Watch the healthy cluster until it is certain whether this client comes back. */
    client?: ClientActivity | undefined;
  } = {},
): Experiment {
  const beganMs = Math.min(...faults.map(({ atMs }) => atMs));
  const moved = faults.map((fault) => ({ ...fault, atMs: fault.atMs - beganMs }));
  const method = [{ do: 'schedule', ...how, faults: moved }];
  const expectations = [
    ...intact,
    { name: 'no duplicates', measure: 'safety.duplicates', equals: 0 },
    ...(client === undefined ? [] : [{ ...client, atMost: backWithinMs }]),
  ];
  // Nothing is timed here, so the phases without a fault can be short.
  const phases = {
    warmUpAtMostMs: 10_000,
    steadyMs: 500,
    recoveryMs: client === undefined ? 500 : observeMs,
    catchUpAtMostMs: 1,
    allowOtherRoles: true,
  };
  const workload = hasPast ? { past: {} } : {};
  if (!hasService)
    return checkExperiment({ name, shows, suites: [], ...phases, workload, method, expectations }, name);
  // As in the night, the team's service replaces the built-in one, and keeps running between runs.
  const essential = defineEssential({
    name,
    shows,
    suites: [],
    recoveryMs: phases.recoveryMs,
    allowOtherRoles: true,
    forcesOutage: true,
    workload: { service: { known: 'java-loop' } },
    method: splitRounds(faults).flatMap(listRoundSteps),
  });
  return checkExperiment({ ...essential, expectations }, name);
}
