import { expect, test } from 'vitest';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';
import { loadAllExperiments } from '../../../src/runner/experiment/load.ts';
import { refuseUnmeasured } from '../../../src/runner/experiment/unmeasured.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import { plan } from '../../../src/runner/suite/plan.ts';
import '../../with-extensions.ts';

const cluster = wantCluster(['kraft'], { kafka: '3.9.2' }, {});
const applications = [{ client: 'java' }, { client: 'shop', program: './shop.py', reads: false }];

function define(measure: string, changes: object = {}) {
  const expectations = [{ name: 'none', measure, equals: 0 }];
  const about = { name: 'a', shows: 'b', method: [], workload: { applications }, expectations };
  return checkExperiment({ ...about, ...changes }, 'here');
}

test.each([
  ['clients.jaav.produce.fail', 'the run has no test client "jaav"; did you mean java'],
  ['clients.platformatic.produce.fail', 'add --client platformatic'],
  ['groups.billing.longestMs', 'the run has no consumer group "billing"; it has kafkajs, java'],
  ['groups.shop.longestMs', 'shop only writes'],
  ['zones.a.produce.fail', 'add --zones 3'],
  ['clients.java.errors.NotEnoughReplica', 'did you mean NOT_ENOUGH_REPLICAS'],
  ['clients.java.errors.ECONNRESET', 'an error of another client library'],
])('refuses an expectation for %s', (measure, message) => {
  expect(() => plan([define(measure)], cluster, { skipUnfit: true })).toThrow(message);
});

test('accepts only the zones of the cluster', () => {
  const planIn = (zone: string) =>
    plan([define(`zones.${zone}.produce.fail`, { sizes: { zones: 3 } })], cluster);
  expect(planIn('c')).toHaveLength(1);
  expect(() => planIn('d')).toThrow('the cluster has no zone "d"; its zones are a, b, c');
});

test('warns of an unknown error of a program, and of a limit that no run measures', () => {
  const said: string[] = [];
  const limits = { 'groups.librdkafka.longestMs': 1, 'groups.java.longestMs': 1 };
  const objectives = { limits, clients: [], forcesOutage: false, accepted: [] };
  plan([{ ...define('clients.shop.errors.OutboxFull'), objectives }], cluster, {
    say: (line) => said.push(line),
  });
  expect(said).toEqual([
    'your limit for groups.librdkafka.longestMs is not checked: the run has no consumer group "librdkafka"; add --client librdkafka',
    'OutboxFull is not an error of Kafka, so clients.shop.errors.OutboxFull stays 0 unless ./shop.py prints it',
  ]);
});

test('refuses to compare runs by a measure that none of them has', () => {
  const runs = plan([define('safety.lost'), define('safety.lost', { workload: {} })], cluster);
  expect(() => refuseUnmeasured('clients.java.produce.fail', runs, cluster)).not.toThrow();
  expect(() => refuseUnmeasured('clients.java4.produce.fail', runs, cluster)).toThrow('add --client java4');
});

test('every built-in experiment has the clients, groups and zones that it expects', async () => {
  const experiments = await loadAllExperiments();
  expect(() => plan(experiments, cluster, { useOwnModes: true, skipUnfit: true })).not.toThrow();
}, 60_000);
