/** Wrong usage that only a Kafka image or the process itself can show. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { listResources } from './engine.ts';
import { execute, resultsFolder, start } from './program.ts';

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-usage-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

// They run a program of the image, which knows the names of all settings.
test.concurrent.each<[string, string[], RegExp]>([
  [
    'a setting that Kafka does not know',
    ['run', 'none', '--set', 'broker:no.such.key=1'],
    /has no setting "no\.such\.key"/,
  ],
  [
    'a setting that ZooKeeper does not know',
    ['run', 'none', '--mode', 'zk', '--set', 'zookeeper:ticktime=1'],
    /ZooKeeper has no setting "ticktime"/,
  ],
  [
    'a producer setting that kafkajs does not have',
    ['run', 'none', '--client', 'kafkajs', '--set', 'producer:delivery.timeout.ms=1'],
    /none of the selected clients supports this setting/,
  ],
  [
    'a sweep over a setting that Kafka does not know',
    ['sweep', 'none', '--set', 'broker:no.such.key=1,2'],
    /has no setting "no.such.key"/,
  ],
  [
    'an upgrade with a value that even the old version rejects',
    [
      'upgrade',
      '--from',
      '3.9.2',
      '--to',
      '4.4.0',
      '--broker-config',
      file('server.properties', 'num.io.threads=0\n'),
    ],
    /Kafka 3\.9\.2 rejects this setting: num\.io\.threads=0/,
  ],
])('refuses %s', async (_, args, sentence) => {
  const { status, stdout, stderr } = await execute([...args, '--out', mkdtempSync(join(folder, 'results-'))]);
  expect(stderr.replaceAll('\n', ' ')).toMatch(sentence);
  expect(status, stderr).toBe(64);
  expect(stdout).toBe('');
});

test('leaves no container behind', async () => {
  expect(await listResources()).toEqual([]);
});

test('writes long output completely, and a closed pipe is no error', async () => {
  const args = ['run', '--suite', 'extended', '--dry-run', '--verbose', '--seed', '1'];
  const { status, stdout } = await execute(args);
  expect(status).toBe(0);
  // More than a pipe holds at once.
  expect(stdout.length).toBeGreaterThan(100_000);
  expect(stdout).toMatch(/Nothing was started\..*minutes\.\n$/s);

  const program = start(args);
  program.process.stdout!.destroy();
  const gone = await program.ended;
  expect(gone.status).toBe(0);
  expect(gone.stderr).toBe('');
});

test('says what to do without a Docker engine, with exit status 2', async () => {
  const { status, stderr } = await execute(['run', 'none', '--out', resultsFolder()], {
    DOCKER_HOST: 'tcp://127.0.0.1:1',
  });
  expect(status).toBe(2);
  expect(stderr).toMatch(/DOCKER_HOST/);
  expect(stderr).not.toMatch(/^\s+at /m);
});
