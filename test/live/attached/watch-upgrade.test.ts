/** `watch -- ./upgrade-kafka.sh` is the go or no-go for a cluster of a team. */
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { alterConfig } from '../../../src/kafka/requests/configuration.ts';
import { docker, userDockerHost } from '../engine.ts';
import { compose, startProject } from './projects.ts';
import { servers, startWatch, waitUntilInSync } from './watching.ts';

const script = join(import.meta.dirname, 'roll-project.ts');

test.skipIf('missing' in compose).each([
  [
    'is clean',
    {},
    0,
    /Go no records lost in 1 topic.*Differences the Kafka version changed from 3\.9 to 4\.3/,
  ],
  // Since Kafka 4.0, a segment has at least 1 MiB.
  [
    'meets a refused setting',
    { SEGMENT_BYTES: '500000' },
    3,
    /No-go the command exited with status 3.*broker-1 still down/,
  ],
  [
    'loses a setting',
    { FORGET: 'retention.ms' },
    1,
    /No-go the metadata of the cluster changed: topic orders: retention\.ms is missing, was 86400000/,
  ],
])('an upgrade from 3.9.2 to 4.3.1 that %s', async (_, env: Record<string, string>, expected, answer) => {
  const { reference } = await findKafkaImage(docker, { version: '4.3.1', say: () => {} });
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  await using project = await startProject('kraft', undefined, ['upgradable']);
  const admin = openAdmin({ bootstrapServers: servers }, 'watch-test');
  onTestFinished(() => admin.close());
  await waitUntilInSync(admin, 5_000);
  await alterConfig(admin, { topic: 'orders' }, { 'retention.ms': '86400000' });

  const { status, text, all } = await startWatch(
    ['--recover-within', '10s', '--', process.execPath, script, ...project.command],
    { KAFKA_IMAGE: reference, ENGINE: userDockerHost ?? '' },
  ).ended;
  expect(text, all).toMatch(answer);
  expect(text).toContain(' 0 lost');
  expect(status).toBe(expected);
});
