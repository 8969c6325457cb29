import { expect, test } from 'vitest';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import { dryRun } from '../../../src/runner/suite/dry-run.ts';
import { plan } from '../../../src/runner/suite/plan.ts';
import '../../with-extensions.ts';

const cluster = wantCluster(['kraft'], { kafka: '3.9.2' }, {});

test('lists the expectations with their bounds and units', () => {
  const experiment = checkExperiment(
    {
      name: 'nothing-is-broken',
      shows: 'Nothing is.',
      method: [],
      prediction: 'broker-death',
      workload: { administer: {} },
      expectations: [
        { name: 'the outage is felt', measure: 'produce.longestMs', atMost: 'predicted' },
        { name: 'and not for long', measure: 'admin.longestMs', atLeast: 900, atMost: 10_000 },
        { name: 'little is kept', measure: 'heap.grownBytes', atMost: 64 * 2 ** 20 },
        { name: 'nothing is lost', measure: 'safety.lost', equals: 0 },
      ],
    },
    'here',
  );
  const planned = plan([experiment], cluster);
  const text = dryRun(planned, cluster, 1);
  expect(text).toContain(`check:
    the outage is felt (produce.longestMs ≤ the predicted outage)
    and not for long (admin.longestMs ≥ 900 ms and ≤ 10.0 s)
    little is kept (heap.grownBytes ≤ 67.1 MB)
    nothing is lost (safety.lost = 0)
`);
});

test('a long plan says once what all runs share, and keeps each difference with its run', () => {
  const safe = { name: 'nothing is lost', measure: 'safety.lost', equals: 0 };
  const own = {
    steadyMs: 7_000,
    expectations: [safe, { name: 'quick', measure: 'produce.longestMs', atMost: 900 }],
  };
  const experiments = ['a', 'b', 'c', 'd', 'e'].map((name) =>
    checkExperiment(
      { name, shows: 'Nothing.', method: [], expectations: [safe], ...(name === 'e' && own) },
      'here',
    ),
  );
  const [common, ...runs] = dryRun(plan(experiments, cluster), cluster, 1).split(/^\w kraft: /m);
  expect(common).toMatch(/boot .*safety\.lost = 0/s);
  expect(common).not.toMatch(/probe|quick/);
  expect(runs.join()).not.toMatch(/boot |safety\.lost/);
  expect(runs[0]).not.toContain('check');
  expect(runs[4]).toMatch(/for 7 s\s+also check:\s+quick/);
});

test('names the settings that clients get from a file', () => {
  const workload = {
    applications: [{ client: 'kafkajs', acks: '1' as const }],
    clientSettings: { requestTimeout: '5000' },
  };
  const expectations = [{ name: 'nothing is lost', measure: 'safety.lost' as const, equals: 0 }];
  const experiment = checkExperiment({ name: 'a', shows: 'b', method: [], workload, expectations }, 'here');
  const planned = plan([experiment], cluster);
  const text = dryRun(planned, cluster, 1);
  expect(text).toContain('with acks=1 ');
  expect(text).toContain('\n  configure the clients with requestTimeout=5000\n');
});

test('says which expectations have nobody who measures them', () => {
  const workload = { applications: [{ client: 'java' }] };
  const expectations = [
    ['serviceHealth.longestMs', ': cannot be measured without --service-health'],
    ['newClients.longestMs', ': cannot be measured without workload.newClients'],
    ['clients.java.produce.longestMs', ''],
    ['groups.java.longestMs', ''],
    ['groups.kafkajs.longestMs', ''],
  ];
  const written = expectations.map(([measure]) => ({ name: 'short', measure, atMost: 1_000 }));
  const about = { name: 'a', shows: 'b', method: [], workload, expectations: written };
  const planned = plan([checkExperiment(about, 'here')], cluster);
  const text = dryRun(planned, cluster, 1).replace(/\n {6}/g, ' ');
  for (const [measure, obstacle] of expectations) expect(text).toContain(`(${measure} ≤ 1.0 s)${obstacle}\n`);
});
