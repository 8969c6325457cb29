/**
 * A team's upgrade script: gives each broker the image in KAFKA_IMAGE, and waits until all replicas are in
 * sync. Its arguments are the words of `docker compose`.
 */
import { execFileSync } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { waitUntil } from '../../../src/base/promises.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';

const [program, ...words] = process.argv.slice(2);
const { ENGINE, KAFKA_CHAOS_MARKS } = process.env;
const admin = openAdmin(
  { bootstrapServers: ['localhost:29092', 'localhost:29093', 'localhost:29094'] },
  'script',
);
const isInSync = async () => (await admin.outOfSync(3).catch(() => ['unknown'])).length === 0;

for (const service of ['kafka1', 'kafka2', 'kafka3']) {
  appendFileSync(KAFKA_CHAOS_MARKS!, `upgrading ${service}\n`);
  const args = [...words, '--progress', 'quiet', 'up', '--detach', '--no-deps', '--timeout', '60', service];
  execFileSync(program!, args, { stdio: 'inherit', env: { ...process.env, DOCKER_HOST: ENGINE } });
  if (!(await waitUntil(isInSync, { atMostMs: 40_000, forMs: 2_000, pollMs: 500 }))) process.exit(3);
}
process.exit(0);
