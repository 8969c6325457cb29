/** Brokers whose data is gone as soon as their process ends. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { attachCluster } from '../../../src/index.ts';
import { execute } from '../program.ts';
import { startBroker } from './single-broker.ts';

const port = 29_392;

test.each([
  ['--rm', { AutoRemove: true }, /node-1.*--rm/],
  ['--tmpfs', { Tmpfs: { '/run': '', '/tmp': 'exec' } }, /node-1.*tmpfs.*\/tmp(?![\w/])/],
])('no fault ends the process of a container with %s', async (_, config, reason) => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-temporary-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const container = await startBroker('temporary-broker', port, {
    ...config,
    PortBindings: { [`${port}/tcp`]: [{ HostIp: '127.0.0.1', HostPort: String(port) }] },
  });

  const file = join(folder, 'cluster.yaml');
  const plain = (text: string) => text.replaceAll(/\s+/g, ' ');
  const attached = await execute(['attach', `localhost:${port}`, '--out', file]);
  expect(attached.status, attached.stderr).toBe(0);
  expect(plain(attached.stdout)).toMatch(reason);
  expect(attached.stdout).not.toContain('run kill-leader');
  expect(plain((await execute(['list', 'faults', '--cluster', file])).stdout)).toMatch(reason);
  const planned = await execute(['run', 'kill-leader', '--cluster', file, '--dry-run']);
  expect(plain(planned.stderr)).toMatch(reason);
  expect(planned.status).toBe(64);

  await using cluster = await attachCluster(file, { say: () => {} });
  for (const fault of ['kill', 'stop', 'restart', 'unregister'] as const) {
    await expect(cluster.inject(fault, { node: 'node-1' })).rejects.toThrow(reason);
  }
  expect((await container.inspect()).State.Running).toBe(true);
});
