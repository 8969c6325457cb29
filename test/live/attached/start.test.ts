/**
 * `docker compose up -d` returns long before Kafka is ready. `attach` waits, and writes the same file
 * whenever it is called.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { type ClusterFile, readClusterFile } from '../../../src/drivers/attached/cluster-file.ts';
import { execute } from '../program.ts';
import { compose, startProject } from './projects.ts';

const containersOf = ({ nodes }: ClusterFile) => nodes.map(({ name, container }) => `${name} ${container}`);

test.for([
  {
    project: 'controllers' as const,
    address: 'localhost:29293',
    mode: 'kraft',
    containers: [
      ...[1, 2, 3].map((id) => `broker-${id} depot-broker${id}-1`),
      ...[1, 2, 3].map((id) => `controller-1${id} depot-controller${id}-1`),
    ],
  },
  {
    project: 'zk' as const,
    address: 'localhost:29192',
    mode: 'zk',
    containers: [
      ...[1, 2, 3].map((id) => `zookeeper-${id} legacy-zoo${id}-1`),
      ...['a', 'b', 'c'].map((id, index) => `broker-10${index + 1} legacy-kafka-${id}-1`),
    ],
  },
])('right after the start of $project, attach finds all nodes', async (expected, context) => {
  if ('missing' in compose) return context.skip(compose.missing);
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-start-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  await using _ = await startProject(expected.project);
  const files = [1, 4, 10].map(async (seconds) => {
    const file = join(folder, `${seconds}.yaml`);
    await sleep(seconds * 1_000);
    const { status, stderr } = await execute(['attach', expected.address, '--out', file]);
    expect(status, stderr).toBe(0);
    return file;
  });
  const [first, ...others] = await Promise.all(files);
  const cluster = readClusterFile(first!);
  expect(cluster.mode).toBe(expected.mode);
  expect(containersOf(cluster)).toEqual(expected.containers);
  for (const other of others) expect(readFileSync(other, 'utf8')).toBe(readFileSync(first!, 'utf8'));
});
