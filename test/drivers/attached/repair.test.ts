/** Which commands repair what a killed run has left. */
import { existsSync, rmSync, utimesSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { listStateFiles, nameStateFile, writeStateFile } from '../../../src/base/state-files.ts';
import type { ClusterFile } from '../../../src/drivers/attached/cluster-file.ts';
import { attachedDriver } from '../../../src/drivers/attached/driver.ts';
import { deleteResources } from '../../../src/jobs/watch/delete-resources.ts';
import { execute } from '../../entry/commands/execute.ts';

const uncordoned = vi.hoisted((): string[] => []);

vi.mock('../../../src/base/process-owner.ts', async (original) => ({
  ...(await original()),
  isOwnerDead: (owner: string) => owner === 'killed',
}));
vi.mock('../../../src/drivers/attached/access.ts');
vi.mock('../../../src/drivers/attached/attached-cluster.ts', () => ({
  createAttachedCluster: () => ({
    topology: { nodes: [] },
    drains: { uncordon: async (host: string) => uncordoned.push(host) },
  }),
}));
vi.mock('../../../src/model/cluster/process-life.ts', async (original) => ({
  ...(await original()),
  isServing: async () => true,
}));
vi.mock('../../../src/kafka/requests/admin.ts', async (original) => ({
  ...(await original()),
  openAdmin: () => ({ clusterId: async () => 'another', async [Symbol.asyncDispose]() {} }),
}));
vi.mock('../../../src/drivers/docker/engine/engine.ts', async (original) => ({
  ...(await original()),
  connectEngine: () => Promise.reject(new Error('there is no engine')),
}));
vi.mock('../../../src/jobs/watch/delete-resources.ts');

const cluster = { id: 'payments', kafka: '3.9', mode: 'kraft', nodes: [] } as unknown as ClusterFile;
const weekMs = 7 * 24 * 3_600_000;

function leaveDrain(id: string, host: string, ageMs = 0): string {
  const path = nameStateFile('attached', id);
  writeStateFile(path, { owner: 'killed', cluster, repairs: [{ node: 'broker-1', do: 'uncordon', host }] });
  const time = new Date(Date.now() - ageMs);
  utimesSync(path, time, time);
  return path;
}

afterEach(() => {
  uncordoned.length = 0;
  for (const path of [...listStateFiles('attached'), ...listStateFiles('watched')]) rmSync(path);
});

test.each(['list clients', 'run kill-leader --dry-run', 'status', 'clean', 'heal pause'])(
  '"%s" repairs nothing, and names the command that does',
  async (line) => {
    const path = leaveDrain('aa11', 'worker-7');
    const { stderr } = await execute(line.split(' '));
    expect(uncordoned).toEqual([]);
    expect(existsSync(path)).toBe(true);
    expect(stderr).toMatch(/worker-7.*heal\s+--cluster\s+aa11/);
  },
);

test('"heal" repairs what a run has just left, and an old fault only by its name', async () => {
  leaveDrain('aa11', 'worker-7', weekMs);
  leaveDrain('bb22', 'worker-8');
  expect(await execute(['heal'])).toMatchObject({ status: 2, stdout: '' });
  expect(uncordoned).toEqual(['worker-8']);
  expect((await execute(['heal', '--cluster', 'aa11'])).status).toBe(0);
  expect(uncordoned).toEqual(['worker-8', 'worker-7']);
  expect(listStateFiles('attached')).toEqual([]);
});

test('a run refuses a cluster that still needs a repair', async () => {
  leaveDrain('aa11', 'worker-7', weekMs);
  await expect(attachedDriver(cluster, () => {})).rejects.toThrow('heal --cluster aa11');
  expect(uncordoned).toEqual([]);
});

test('the topic of a killed watch is deleted by "heal", and not by a command that only reads', async () => {
  const entry = { owner: 'killed', folder: '/no/results', servers: ['127.0.0.1:1'], topics: ['left'] };
  writeStateFile(nameStateFile('watched', 'cc33'), entry);
  await execute(['list', 'clients']);
  expect(deleteResources).not.toHaveBeenCalled();
  await execute(['heal']);
  expect(deleteResources).toHaveBeenCalledOnce();
});
