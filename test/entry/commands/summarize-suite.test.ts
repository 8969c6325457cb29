import { expect, test } from 'vitest';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import { plan } from '../../../src/runner/suite/plan.ts';
import { summarizeSuite } from '../../../src/session/summarize-suite.ts';

const cluster = wantCluster(['kraft'], { kafka: '3.9.2' }, {});
const safe = { name: 'nothing is lost', measure: 'safety.lost', equals: 0 };

/** Summarizes four plain experiments, and one with these fields. */
function summarize(fields: object, refusal?: string): string {
  const experiments = ['a', 'b', 'c', 'd', 'odd'].map((name) =>
    checkExperiment(
      { name, shows: 'Nothing.', method: [], expectations: [safe], ...(name === 'odd' && fields) },
      'here',
    ),
  );
  const planned = plan(experiments, cluster).map((run) =>
    run.experiment.name === 'odd' && refusal ? { ...run, refusal } : run,
  );
  return summarizeSuite(planned, cluster, 1).replaceAll(/\s+/g, ' ');
}

test('leaves out the details of a single experiment', () => {
  const text = summarize({ workload: { administer: {} } });
  expect(text).toContain('Checks nothing is lost');
  expect(text).not.toMatch(/odd|Warning/);
});

test.each([
  [
    'an expectation that cannot be measured',
    { expectations: [safe, { name: 'quick', measure: 'admin.longestMs', atMost: 900 }] },
    /Warning in odd: quick .* cannot be measured without/,
  ],
  [
    'a client setting that is ignored',
    { workload: { applications: [{ client: 'kafkajs' }], clientSettings: { 'linger.ms': '5' } } },
    /Warning in odd: kafkajs ignores linger\.ms/,
  ],
])('warns of %s, even in a single experiment', (_, fields, warning) => {
  expect(summarize(fields)).toMatch(warning);
});

test('warns of a run that cannot start', () => {
  const text = summarize({}, 'no client has lingre');
  expect(text).toMatch(/Warning odd kraft cannot start: .*lingre/);
});
