/** A team's cluster with TLS, a login and permissions: `client.properties` is all that kafka-chaos needs. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { waitUntil } from '../../../src/base/promises.ts';
import { readClientConfig } from '../../../src/kafka/access/client-config.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { execute, resultsFolder } from '../program.ts';
import { compose, startProject } from './projects.ts';
import { killOfNode, readRun } from './results.ts';
import { password, server, writeSecrets } from './secrets.ts';

const fixture = (name: string) => fileURLToPath(new URL(`../fixtures/${name}.ts`, import.meta.url));

const readAll = (folder: string) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'latin1'))
    .join('\n');

test('breaks a cluster with TLS, a login and permissions, and keeps its secrets', async (context) => {
  if ('missing' in compose) return context.skip(compose.missing);
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-secure-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const clientConfig = await writeSecrets(folder);
  await using _ = await startProject('kraft', folder);
  const admin = openAdmin(
    { bootstrapServers: [server], ...(await readClientConfig(clientConfig, () => {})) },
    'test',
  );
  onTestFinished(() => admin.close());
  const isHealthy = () =>
    admin.outOfSync(3).then(
      ({ length }) => length === 0,
      () => false,
    );
  // The service creates its topic a little later.
  expect(await waitUntil(isHealthy, { atMostMs: 90_000, forMs: 5_000 })).toBe(true);

  const file = join(folder, 'cluster.yaml');
  const withoutConfig = await execute(['attach', server, '--out', file]);
  expect(withoutConfig.stderr).toMatch(/TLS.*--client-config/s);
  const attached = await execute(['attach', server, '--client-config', clientConfig, '--out', file]);
  expect(attached.status, attached.stderr).toBe(0);

  const results = resultsFolder();
  const run = await execute(['run', fixture('quick-kill'), '--cluster', file, '--yes', '--out', results]);
  expect(run.status, run.stdout + run.stderr).toBe(0);
  expect(readRun(results).faults).toMatchObject([killOfNode]);
  expect(await isHealthy()).toBe(true);

  // The login of an administrator is usually one of a super user.
  const revoke = ['run', fixture('revoke-access'), '--cluster', file, '--yes', '--no-retry'];
  const refused = await execute([...revoke, '--out', resultsFolder()]);
  expect(refused.stderr).toMatch(/\schaos\s.*super[\s.]user/s);
  expect(refused.status).toBe(64);

  const shown = [
    readFileSync(file, 'utf8'),
    attached.stdout,
    run.stdout,
    run.stderr,
    readAll(results),
  ].join();
  expect(shown).not.toContain(password);
  expect(shown).not.toContain('PRIVATE KEY');
});
