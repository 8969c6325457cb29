/** An API while all brokers are away, from the history to the diagnosis. */

import '../../with-extensions.ts';
import { expect, test } from 'vitest';
import allBrokersCrash from '../../../experiments/essentials/all-brokers-crash.ts';
import { measureRequests } from '../../../src/features/service/measure/requests.ts';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import { decideRun } from '../../../src/judge/verdicts/decide-run.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import { withBound } from '../../../src/runner/experiment/expectation.ts';
import { parseExperiment } from '../../../src/runner/experiment/experiment.ts';
import { shopRun, toNight } from './shop-runs.ts';

const expectations = parseExperiment(allBrokersCrash, 'all-brokers-crash').expectations.map((each) =>
  withBound(each, undefined),
);

test.each([
  ['times out', 'judged', 'unknown', 30, ['hanging-api']],
  ['times out slightly early', 'judged', 'unknown', 29.99, ['hanging-api']],
  ['is refused just in time', 'judged', 'fail', 29.99, []],
  ['loses its connection', 'judged', 'unknown', 5, []],
  ['times out in the warm-up', 'warm-up', 'unknown', 30, []],
] as const)('a request that %s', (_, role, outcome, seconds, kinds) => {
  const requests = measureRequests();
  const input = { number: 0, source: 'api', key: 0, sentNs: 0, role, outcome };
  requests.add({ type: 'event', kind: 'input', timeNs: seconds * 1e9, ...input });
  expect(requests.result().timedOut).toBe(kinds.length);

  const run = shopRun('disk-is-slow', { requests: requests.result() });
  const judged = decideRun({ ...run, expectations: judgeExpectations(expectations, run) });
  expect(diagnose(toNight(judged)).causes.map(({ kind }) => kind)).toEqual(kinds);
});
