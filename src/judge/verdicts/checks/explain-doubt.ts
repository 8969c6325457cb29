/** Says why an expectation is inconclusive. */

import { readBound } from '../../../base/text/quantity.ts';
import { formatDuration } from '../../../base/text/words.ts';
import { getCircumstances } from '../../extensions/job.ts';
import type { Doubt } from '../../formats/doubt.ts';
import type { JudgedExpectation, MeasuredRun } from '../../formats/run-json.ts';
import type { Measure } from '../../numbers/measures.ts';
import { findDisturbance } from '../doubts.ts';
import { judgeExpectations } from '../expectations.ts';
import { expectLimits } from '../objectives/expectations.ts';

/** Earlier versions did not store their doubt, so the expectation is judged again. */
export function getDoubt(run: MeasuredRun, { doubt, name, measure, bound }: JudgedExpectation): Doubt {
  if (doubt !== undefined) return doubt;
  const isOutageLimit = expectLimits(run).some((each) => each.measure === measure && each.isOutageLimit);
  const again =
    measure === undefined ? [] : [{ name, measure: measure as Measure, isOutageLimit, ...readBound(bound) }];
  return judgeExpectations(again, run)[0]?.doubt ?? findDisturbance(run) ?? { kind: 'imprecise' };
}

export function explainDoubt(run: MeasuredRun, { kind, hiddenMs = 0 }: Doubt): string {
  if (kind === 'disturbed') return run.harness.notes.find(({ disturbs }) => disturbs)!.what;
  const time = formatDuration(hiddenMs);
  return {
    incomplete: 'the run did not reach its end',
    noise: 'the test machine was too busy',
    saturated: 'the CPUs of the test machine were saturated',
    prolonged: `this machine stalled for ${time}, which may have prolonged the outage`,
    brief: 'a busy moment of the test machine can cause such a short delay, too',
    unmeasured: 'it was not measured',
    'slow-polls': `this cluster is so large that its topics are polled every ${time}`,
    ongoing: 'an outage was ongoing when the measurement ended',
    throttled: `a quota throttled kafka-chaos for ${time}, which may hide an outage; raise the quota${getCircumstances(run).isUsersCluster ? ', or lower --rate' : ''}`,
    stalled: `this machine stalled for ${time}, which may hide an outage`,
    'slow-probe': `the probe could only detect outages over ${time}`,
    'over-budget': 'the probe could not measure more precisely within its connection budget',
    imprecise: 'the measurement is not precise enough to decide whether the limit was met',
  }[kind];
}
