/** The secrets of a cluster are in its containers, and nowhere else. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { executeIn } from '../../../src/drivers/docker/execute.ts';
import { docker } from '../engine.ts';
import { execute, resultsFolder } from '../program.ts';

const quickKill = fileURLToPath(new URL('../fixtures/quick-kill.ts', import.meta.url));

const readAll = (folder: string) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name)));

test('no password and no key leaves the containers of the cluster', async () => {
  const results = resultsFolder();
  const options = ['--mode', 'zk', '--security', 'SASL_SSL:SCRAM-SHA-512', '--client', 'java', '--keep'];
  const run = await execute(['run', quickKill, ...options, '--out', results]);
  onTestFinished(() => execute(['down']).then(() => {}));
  expect(run.status, run.stderr).toBe(0);

  const containers = await docker.listContainers({ filters: { label: ['kafka-chaos.cluster'] } });
  const nodes = containers.filter(({ Command }) => Command.startsWith('java'));
  expect(nodes.length).toBeGreaterThanOrEqual(6);
  const files = await Promise.all(
    nodes.map(({ Id }) => executeIn(docker.getContainer(Id), ['sh', '-c', 'cat /etc/kafka-chaos/*'])),
  );
  const text = files.map(({ stdout }) => stdout).join('\n');
  const passwords = Array.from(
    text.matchAll(/(?:password|user_\w+)=\\?"([^"\\]{10,})/g),
    ([, found]) => found!,
  );
  const keys = Array.from(text.matchAll(/PRIVATE KEY-----\n(.+)/g), ([, line]) => line!);
  const secrets = new Set([...passwords, ...keys]);
  // Of each node and its login, of ZooKeeper, and the keys of three brokers.
  expect(secrets.size).toBeGreaterThanOrEqual(5);

  const inspected = await Promise.all(containers.map(({ Id }) => docker.getContainer(Id).inspect()));
  const { gunzipSync } = await import('node:zlib');
  const shown = [
    run.stdout,
    run.stderr,
    JSON.stringify(inspected),
    ...readAll(results).map((bytes) =>
      (bytes.readUInt16BE(0) === 0x1f8b ? gunzipSync(bytes) : bytes).toString(),
    ),
  ].join('\n');
  for (const secret of secrets) expect(shown.includes(secret), 'a secret is shown').toBe(false);
});
