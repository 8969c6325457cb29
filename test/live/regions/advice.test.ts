/** Runs with a team's file, adds the printed advice to it, and runs again. */
import { once } from 'node:events';
import { appendFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listCauses, spellChanges } from '../../../src/features/mirror/explain.ts';
import { execute, resultsFolder } from '../program.ts';
import { beside, readRun } from './run-folder.ts';

test('the advice removes each finding, and the addresses of the file are never contacted', async () => {
  let connections = 0;
  const production = createServer((socket) => {
    connections++;
    socket.destroy();
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void production.close());
  await once(production, 'listening');
  const address = `127.0.0.1:${(production.address() as AddressInfo).port}`;
  const out = resultsFolder();
  const file = join(dirname(out), 'mm2.properties');
  writeFileSync(
    file,
    `clusters = east, west
east.bootstrap.servers = ${address}
west.bootstrap.servers = ${address}
west.producer.bootstrap.servers = ${address}
east->west.source.admin.bootstrap.servers = ${address}
east.security.protocol = SASL_SSL
east->west.enabled = true
east->west.topics = orders.*
replication.policy.class = org.apache.kafka.connect.mirror.IdentityReplicationPolicy
`,
  );
  const run = (folder: string, ...args: string[]) =>
    execute(['run', beside('crash-and-move.ts'), '--mirror-config', file, '--out', folder, ...args]);

  const first = await run(out);
  console.log(first.stdout);
  expect(first.status, first.stderr).toBe(1);
  const before = readRun(out).mirror!;
  expect(before).toMatchObject({ aborted: 10, differentSettings: 2, copy: before.topic });
  expect(before.failover!.groups.lagging.skipped).toBeGreaterThan(1_000);

  const advised = spellChanges(before, listCauses(before)).filter((line) => first.stdout.includes(line));
  appendFileSync(file, advised.join('\n'));
  const minIsr = before.differences.find(({ name }) => name === 'min.insync.replicas')!;
  const ofBrokers = `${minIsr.name}=${minIsr.primary}`;
  expect(first.stdout).toContain(ofBrokers);
  const second = await run(`${out}-advised`, '--set', `broker:${ofBrokers}`);
  console.log(second.stdout);
  expect(second.status, second.stderr).toBe(0);
  const after = readRun(`${out}-advised`).mirror!;
  expect(after).toMatchObject({ lost: 0, aborted: 0, differentSettings: 0, failover: { skipped: 0 } });
  expect(after.duplicated).toBeLessThan(before.duplicated! / 2);
  expect(connections).toBe(0);
});
