/** Says why an expectation is inconclusive, and what to do about it. */

import { readBound } from '../../../base/text/quantity.ts';
import { formatDuration } from '../../../base/text/words.ts';
import { getCircumstances } from '../../extensions/job.ts';
import type { Doubt } from '../../formats/doubt.ts';
import type { JudgedExpectation, MeasuredRun } from '../../formats/run-json.ts';
import type { Measure } from '../../numbers/measures.ts';
import { findDisturbance } from '../doubts.ts';
import { judgeExpectations } from '../expectations.ts';
import { expectLimits } from '../objectives/expectations.ts';
import { isTooSlowForBaseline } from '../outcomes.ts';

/** Earlier versions did not store their doubt, so the expectation is judged again. */
export function getDoubt(run: MeasuredRun, expectation: JudgedExpectation): Doubt {
  const { doubt, name, measure, bound, measured } = expectation;
  if (doubt !== undefined) return doubt;
  if (measured === null) return { kind: 'unmeasured' };
  const isOutageLimit = expectLimits(run).some((each) => each.measure === measure && each.isOutageLimit);
  const again =
    measure === undefined ? [] : [{ name, measure: measure as Measure, isOutageLimit, ...readBound(bound) }];
  // Their rules excused more on an overloaded machine than today's do.
  const earlier = { kind: isTooSlowForBaseline(run) ? 'saturated' : 'imprecise' } as const;
  return judgeExpectations(again, run)[0]?.doubt ?? findDisturbance(run) ?? earlier;
}

export function explainDoubt(run: MeasuredRun, { kind, hiddenMs = 0 }: Doubt): string {
  if (kind === 'disturbed') return run.harness.notes.find(({ disturbs }) => disturbs)!.what;
  const time = formatDuration(hiddenMs);
  return {
    incomplete: 'the run did not reach its end',
    noise: 'the test machine was too busy',
    saturated: 'the CPUs of the test machine were saturated',
    'slow-service': 'the CPUs of the test machine were saturated while your service started or caught up',
    prolonged: `this machine stalled for ${time}, which may have prolonged the outage`,
    brief: 'a busy moment of the test machine can cause such a short delay, too',
    unmeasured: 'it was not measured',
    'slow-polls': `this cluster is so large that its topics are polled every ${time}`,
    ongoing: 'an outage was ongoing when the measurement ended',
    throttled: `a quota throttled kafka-chaos for ${time}, which may hide an outage`,
    stalled: `this machine stalled for ${time}, which may hide an outage`,
    'slow-probe': `the probe could only detect outages over ${time}`,
    'over-budget': 'the probe could not measure more precisely within its connection budget',
    imprecise: 'the measurement is not precise enough to decide whether the limit was met',
  }[kind];
}

/** The doubts that another machine would not have. */
export const ofBusyMachine: readonly Doubt['kind'][] = [
  'noise',
  'saturated',
  'slow-service',
  'prolonged',
  'stalled',
  'brief',
];

/** What to do about a doubt, as an imperative without a full stop. */
export function getRemedy(run: MeasuredRun, kind: Doubt['kind']): string {
  const onIdleMachine = 'Repeat the run on a less busy machine';
  const raiseLimit = 'Choose a higher limit, which this measurement can check';
  const { isUsersCluster } = getCircumstances(run);
  return {
    disturbed: 'Repeat the run',
    incomplete: 'Repeat the run',
    noise: onIdleMachine,
    saturated: onIdleMachine,
    'slow-service': `${onIdleMachine}, or with a lower --input-rate`,
    prolonged: onIdleMachine,
    brief: onIdleMachine,
    stalled: onIdleMachine,
    unmeasured: 'Look in report.html for the reason why the value is missing',
    'slow-polls': raiseLimit,
    ongoing: 'Check whether the outage has ended, and measure for longer next time',
    throttled: `Raise the quota${isUsersCluster ? ', or lower --rate' : ''}`,
    'slow-probe': isUsersCluster ? 'Raise --rate, or choose a higher limit' : raiseLimit,
    'over-budget': raiseLimit,
    imprecise: 'Repeat the run',
  }[kind];
}

/** The fields of an inconclusive check. */
export const describeDoubt = (run: MeasuredRun, doubt: Doubt): { cause: string; remedy: string } => ({
  cause: explainDoubt(run, doubt),
  remedy: getRemedy(run, doubt.kind),
});
