import { expect, test } from 'vitest';
import { previewCluster } from '../../src/drivers/attached/attached-cluster.ts';
import { loadAllExperiments } from '../../src/runner/experiment/load.ts';
import type { Suite } from '../../src/runner/experiment/suites.ts';
import { selectFit } from '../../src/session/running-cluster.ts';
import { combinedFile } from '../entry/commands/combined-file.ts';
import '../with-extensions.ts';

/** Its nodes have commands instead of containers, so it needs no Docker. */
const createCluster = (brokers: number) =>
  previewCluster(combinedFile(brokers, () => ({ kill: 'k', start: 's' })));

async function select(suite: Suite, brokers: number) {
  const experiments = (await loadAllExperiments()).filter(({ suites }) => suites.includes(suite));
  const said: string[] = [];
  const cluster = await createCluster(brokers);
  const selectAll = () => selectFit(experiments, cluster, { suite, say: (text) => said.push(text) });
  return { selectAll, said };
}

test('leaves out the experiments of a suite that cannot run, with their reasons', async () => {
  const { selectAll, said } = await select('smoke', 3);
  expect(selectAll().map(({ name }) => name)).toEqual(['kill-leader', 'stop-leader']);
  expect(said).toEqual(['left out, because it runs only in kraft mode: kill-controller']);
});

test.each([
  [1, '1 broker'],
  [2, '2 brokers'],
])(
  'with brokers: %d, gives the reason that is true for the whole suite, and what can run',
  async (brokers, has) => {
    const { selectAll, said } = await select('smoke', brokers);
    expect(selectAll).toThrow(
      `no experiment of the suite smoke can run on this cluster: the cluster has ${has}, but these experiments need 3; write your own experiment with topic: { replicationFactor: ${brokers} }`,
    );
    expect(said).toEqual([]);
  },
);

test('does not ask for more brokers if they would not help', async () => {
  const { selectAll, said } = await select('disks', 1);
  expect(selectAll).toThrow(
    'no experiment of the suite disks can run on this cluster, for the reasons above',
  );
  expect(said.join('\n')).toContain(
    'left out, because the nodes of the cluster were not started by kafka-chaos:',
  );
});

test('an experiment that was named is refused with its own reason', async () => {
  const experiments = (await loadAllExperiments()).filter(({ name }) => name === 'kill-controller');
  const cluster = await createCluster(1);
  expect(() => selectFit(experiments, cluster, { suite: undefined, say: () => {} })).toThrow(
    'kill-controller cannot run on this cluster: it runs only in kraft mode',
  );
});
