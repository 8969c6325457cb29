/** `watch -- ./upgrade-kafka.sh` is the go or no-go for a cluster of a team. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { docker, userDockerHost } from '../engine.ts';
import { compose, startProject } from './projects.ts';
import { servers, startWatch, waitUntilInSync } from './watching.ts';

const script = join(import.meta.dirname, 'roll-project.ts');

test.skipIf('missing' in compose)('an upgrade from 3.9.2 to 4.3.1 is a go', async () => {
  const { reference } = await findKafkaImage(docker, { version: '4.3.1', say: () => {} });
  await using project = await startProject('kraft', undefined, ['upgradable']);
  const admin = openAdmin({ bootstrapServers: servers }, 'watch-test');
  onTestFinished(() => admin.close());
  await waitUntilInSync(admin, 5_000);

  const watch = startWatch(['--recover-within', '10s', '--', process.execPath, script, ...project.command], {
    KAFKA_IMAGE: reference,
    ENGINE: userDockerHost ?? '',
  });
  const { status, all } = await watch.ended;
  expect(status, all).toBe(0);
  const { decision, change, safety } = watch.run();
  expect(decision!.verdict).toBe('go');
  expect(change!.findings).toContainEqual(
    expect.objectContaining({ statement: 'topic-records', state: 'proved' }),
  );
  expect(change!.changed).toContainEqual(expect.stringMatching(/3\.9.*4\.3/));
  expect(safety.lost).toBe(0);
});
