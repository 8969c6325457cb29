import { expect, test } from 'vitest';
import { findCounterparts } from '../../../src/runner/experiment/counterparts.ts';
import { loadAllExperiments, loadExperiment } from '../../../src/runner/experiment/load.ts';
import { searchExperiments, suggestExperiments } from '../../../src/runner/experiment/search.ts';
import '../../with-extensions.ts';

const experiments = await loadAllExperiments();
const find = (query: string) => searchExperiments(experiments, query).map(({ name }) => name);

test.each([
  ['broker runs out of heap', 'out-of-memory'],
  ['AZ outage', 'zone-is-lost'],
  ['long GC pause on the leader', 'pause-leader'],
  ['broker crashes', 'kill-leader'],
  ['no space left on device', 'fill-disk'],
  ['NotEnoughReplicas', 'not-enough-replicas'],
  ['NOT_ENOUGH_REPLICAS', 'not-enough-replicas'],
  ['slow network between brokers', 'add-latency'],
  ['ZK ensemble loses majority', 'drop-quorum'],
  ['quroum lost', 'drop-quorum'],
  ['TLS cert expired', 'expired-certificate'],
  ['poison pill message', 'record-is-invalid'],
  ['packet loss', 'lossy-leader'],
  ['schema registry down', 'dependency-is-away'],
  ['database outage', 'store-is-away'],
  ['noisy neighbour steals CPU', 'starved-leader'],
  ['SASL credentials rotated', 'changed-password'],
  ['k8s node drain', 'node-drained'],
  ['consumer exceeds max.poll.interval.ms', 'service-slow-handler'],
  ['OffsetOutOfRangeException', 'offsets-are-out-of-range'],
  ['broker loses connection to ZK', 'broker-cut-from-zookeeper'],
  ['split brain', 'leader-loses-cluster'],
  ['bandw', 'bandwidth-starved'],
])('"%s" finds %s among the first three', (query, name) => {
  expect(find(query).slice(0, 3)).toContain(name);
});

test('counterparts have the same faults, which last until the cluster recovers', () => {
  expect(
    findCounterparts(experiments)
      .map(({ ofKafka, ofNight }) => `${ofKafka.name} ${ofNight.name}`)
      .sort(),
  ).toEqual([
    'fill-disk disk-is-full',
    'follower-cut follower-falls-behind',
    'group-coordinator-killed coordinator-crashes',
    'kill-leader broker-crashes',
    'zk-controller-killed controller-broker-crashes',
  ]);
});

test('a search shows one of two counterparts', () => {
  expect(find('disk is full')).not.toContain('disk-is-full');
  expect(find('group coordinator killed')).not.toContain('group-coordinator-killed');
});

test('a night has every basic failure, as the overview says', () => {
  const counterparts = findCounterparts(experiments).map(({ ofKafka }) => ofKafka);
  const core = experiments.filter(({ suites }) => suites.includes('core'));
  expect(core.filter((each) => !each.suites.includes('essentials') && !counterparts.includes(each))).toEqual(
    [],
  );
});

test.each([
  ['quorum-loss', 'drop-quorum'],
  ['disk-full', 'fill-disk'],
  ['latency', 'add-latency'],
  ['broker-crashs', 'broker-crashes'],
])('the unknown name %s suggests %s first, and only what run accepts', async (typed, name) => {
  await expect(loadExperiment(typed)).rejects.toThrow(
    `there is no experiment "${typed}"; did you mean ${name}`,
  );
  for (const each of suggestExperiments(experiments, typed))
    expect((await loadExperiment(each)).name).toBe(each);
});

test('a name that is like no other points to the search', async () => {
  await expect(loadExperiment('xyzzy')).rejects.toThrow('list WORDS" searches all experiments');
});
