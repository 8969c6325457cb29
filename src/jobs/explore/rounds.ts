/**
 * The schedule for a service consists of rounds. Faults with the same `atMs` are one round, and overlap: each
 * lasts for its `forMs` before the next one is added. The next round begins when the service has recovered,
 * because no fixed time fits both a script and a JVM.
 */
import { findFault } from '../../faults/index.ts';
import type { CheckedUse } from '../../runner/fault-use.ts';
import type { StepInput } from '../../runner/method.ts';
import type { ScheduledFault } from '../../runner/steps/schedule.ts';
import { endsInstance } from './service-menu.ts';

/** Longer than the default session timeout and transaction timeout, so that neither counts as stuck. */
const recoverWithinMs = 90_000;
/** The shortest duration that a schedule allows. */
export const noWaitMs = 1;

export const splitRounds = (faults: readonly ScheduledFault[]): ScheduledFault[][] => [
  ...Map.groupBy(faults, ({ atMs }) => atMs).values(),
];

export const isOfKafka = ({ fault }: CheckedUse): boolean =>
  fault !== 'request' && findFault(fault).needsService === undefined;

/** Such a fault cannot block the service, so it stays active while the service recovers. */
export const isCounted = (use: CheckedUse): boolean => use.with.times !== undefined;

export function listRoundSteps(round: readonly ScheduledFault[]): StepInput[] {
  const steps: StepInput[] = [];
  for (const { atMs: _, forMs, ...use } of round) {
    // An optional request fault would be skipped on links that have another one.
    steps.push({ do: 'inject', ...use, optional: isOfKafka(use) } as StepInput);
    if (forMs > noWaitMs) steps.push({ do: 'wait', durationMs: forMs });
  }
  for (const use of round.filter((each) => !isCounted(each))) {
    if (endsInstance(use)) steps.push({ do: 'end-session' });
    steps.push({ do: 'heal', only: use.fault });
  }
  steps.push({ do: 'await-output', atMostMs: recoverWithinMs });
  if (round.some(isCounted)) steps.push({ do: 'heal' });
  return steps;
}
