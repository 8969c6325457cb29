import { expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../../src/base/errors.ts';
import { connectEngine } from '../../../src/drivers/docker/engine/engine.ts';
import {
  type ClusterResources,
  findLeftovers,
  removeClusterResources,
} from '../../../src/drivers/docker/engine/leftovers.ts';
import { prepareEnvironment, removeClusters } from '../../../src/drivers/docker/environment.ts';

vi.mock('../../../src/drivers/docker/engine/engine.ts', () => ({ connectEngine: vi.fn() }));
vi.mock('../../../src/drivers/docker/engine/leftovers.ts', () => ({
  findLeftovers: vi.fn(async () => []),
  removeClusterResources: vi.fn(),
}));

test('stops after an interruption without building images', async () => {
  const end = new AbortController();
  vi.mocked(connectEngine).mockImplementation(async () => {
    end.abort(new Error('interrupted by SIGINT'));
    return {} as never;
  });
  const preparation = prepareEnvironment({ kafkaVersion: '3.9.2', image: undefined }, () => {}, end.signal);
  await expect(preparation).rejects.toThrow('interrupted by SIGINT');
  expect(findLeftovers).not.toHaveBeenCalled();
});

test('reports a cluster that cannot be removed, and removes the others', async () => {
  vi.mocked(removeClusterResources).mockRejectedValueOnce(
    new EnvironmentError('Docker could not remove everything'),
  );
  const clusters = ['a', 'b'].map(
    (cluster) => ({ cluster, containers: [], networks: [], volumes: [] }) as unknown as ClusterResources,
  );
  const reported: string[] = [];
  const say = (line: string) => void reported.push(line);
  const removal = await removeClusters({} as never, clusters, say);
  expect(removal).toEqual({ removed: 1, stuck: 1 });
  expect(reported).toEqual([
    'could not remove cluster a (0 containers, 0 networks, 0 volumes): Docker could not remove everything',
    'removed cluster b (0 containers, 0 networks, 0 volumes)',
  ]);
});
