import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hasDynamicQuorum } from '../../../src/model/cluster/cluster-settings.ts';
import { loadAbout, loadAllExperiments } from '../../../src/runner/experiment/load.ts';

const experiments = await loadAllExperiments();
const nightly = experiments.filter(({ suites }) => suites.includes('nightly'));

const notInNightly = {
  'service-operations': 'its experiments need a JDK and Maven, or an application of the user',
  essentials: "its experiments check a team's objectives, and predict nothing",
  kubernetes: 'its experiments need an existing cluster on Kubernetes',
  load: 'a load needs a machine of its own',
  regions: "its experiments check a team's MirrorMaker, and need Java and Maven",
  risks: 'they show a loss only with a setup that has the risk',
  scale: 'its experiments test claims whose answer depends only on the Kafka version',
  timeouts: "its experiments test a team's timeouts, and predict nothing",
  upgrades: 'its experiments need several Kafka versions, and belong before an upgrade',
};

test('nightly has an experiment of every subject, except for those with a reason', async () => {
  const about = await loadAbout();
  const listSubjects = (some: typeof experiments) =>
    new Set(some.map(({ name }) => about.get(name)!.subject));
  const missing = listSubjects(experiments).difference(listSubjects(nightly));
  expect([...missing].sort()).toEqual(Object.keys(notInNightly).sort());
});

test('the guide to nightly runs states the size of nightly', () => {
  const guide = readFileSync(new URL('../../../docs/guides/nightly-runs.md', import.meta.url), 'utf8');
  const runs = nightly.flatMap(({ modes }) => modes.filter((mode) => mode === 'zk' || mode === 'kraft'));
  expect(guide).toContain(`${nightly.length} experiments in ${runs.length} runs`);
});

test('nightly needs neither a JDK nor the dynamic quorum of Kafka 3.9', () => {
  const services = nightly.flatMap(({ workload }) => workload.service?.known ?? []);
  expect(services).toEqual(['kafkajs-loop']);
  expect(nightly.filter(({ settings }) => hasDynamicQuorum(settings))).toEqual([]);
});

test('the folder of the essentials has the whole suite, because "run" loads no other', async () => {
  expect(await loadAllExperiments('essentials')).toEqual(
    experiments.filter(({ suites }) => suites.includes('essentials')),
  );
});
