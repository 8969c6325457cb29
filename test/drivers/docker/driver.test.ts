import { existsSync } from 'node:fs';
import { beforeEach, expect, test, vi } from 'vitest';
import { runAfterThisProcess } from '../../../src/base/launch.ts';
import { bootCluster } from '../../../src/drivers/docker/boot.ts';
import { dockerDriver } from '../../../src/drivers/docker/driver.ts';
import { mergeSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';

const cancel = vi.fn();
vi.mock('../../../src/base/launch.ts', async (original) => ({
  ...(await original<object>()),
  runAfterThisProcess: vi.fn(() => ({ [Symbol.dispose]: cancel })),
}));
vi.mock('../../../src/drivers/docker/engine/engine.ts', () => ({ connectEngine: async () => ({}) }));
const release = vi.fn();
vi.mock('../../../src/drivers/docker/boot.ts', () => ({
  newClusterId: () => 'id',
  bootCluster: vi.fn(async () => ({ bootMs: 0, release })),
}));
beforeEach(() => void vi.clearAllMocks());

const provide = () =>
  dockerDriver({} as never, { kafkaVersion: '3.9.2' } as never, 'toxiproxy').provide(
    { topology: createTopology('kraft', mergeSizes()), settings: {} },
    { say() {}, progress() {} },
    new AbortController().signal,
  );

test.each([false, true])('"clean" runs if the process ends before the release (keep: %s)', async (keep) => {
  const cluster = await provide();
  const [[node, program, command]] = vi.mocked(runAfterThisProcess).mock.calls as [string[]];
  expect([node, command]).toEqual([process.execPath, 'clean']);
  expect(existsSync(program!)).toBe(true);
  expect(runAfterThisProcess).toHaveBeenCalledBefore(vi.mocked(bootCluster));
  expect(cancel).not.toHaveBeenCalled();
  await cluster.release({ keep });
  expect(release).toHaveBeenCalledWith({ keep });
  expect(cancel).toHaveBeenCalledAfter(release);
});

test('nothing waits for the end of the process after a boot that failed', async () => {
  vi.mocked(bootCluster).mockRejectedValueOnce(new Error('no memory'));
  await expect(provide()).rejects.toThrow('no memory');
  expect(cancel).toHaveBeenCalledOnce();
});
