/**
 * Several client libraries in the same failure. Other tests have kafkajs, @platformatic/kafka and the Java
 * producer.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { getRunSchema } from '../../src/judge/formats/run-json.ts';
import { newestKafkaVersion } from '../../src/model/cluster/mode.ts';
import { listResources } from './engine.ts';
import { resultsFolder, start } from './program.ts';

test('every client survives a dead leader, and no record is lost', async () => {
  const out = resultsFolder();
  const program = join(import.meta.dirname, 'fixtures/client-program.ts');
  const clients = `java-kip848,java-share,${program}`;
  const { status, stdout, stderr } = await start([
    ...['clients', 'kill-leader', '--mode', 'kraft', '--client', clients, '--out', out],
  ]).ended;
  expect(status, stderr + stdout).toBe(0);
  const path = join(out, 'kill-leader', `kraft-${newestKafkaVersion}-1`, 'run.json');
  const run = getRunSchema().parse(JSON.parse(readFileSync(path, 'utf8')));

  expect(run.clients.client_program).toMatchObject({ safety: { lost: 0 } });
  expect(run.clients.client_program!.produce.longestMs).toBeGreaterThan(6_000);
  for (const name of ['java-kip848', 'java-share', 'client_program']) {
    const group = run.groups[name]!;
    expect(group.safety, name).toMatchObject({ undelivered: 0 });
    expect(group.ok, name).toBeGreaterThan(300);
  }
  expect(run.groups['java-share']!.safety!.skipped).toBeNull();
  expect(await listResources()).toEqual([]);
});
