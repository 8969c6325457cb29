/**
 * The commands that need a Docker engine. With RECORD_TERMINAL=1, this also records what people see of them.
 * test/entry/commands/terminal.txt shows the recording beside the help of each command.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { programName } from '../../src/base/program-name.ts';
import type { ClusterStatus } from '../../src/entry/library/background.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import { listResources } from './engine.ts';
import { execute } from './program.ts';

const recording = join(import.meta.dirname, '../entry/commands/terminal-with-docker.txt');

/** What differs between machines and clusters. */
const masks: readonly [RegExp, string][] = [
  [/(?<=kafka-chaos-|[Cc]luster +|down )[0-9a-z]{6,}\b/g, 'CLUSTER'],
  [/127\.0\.0\.1:\d+/g, '127.0.0.1:PORT'],
  [/\d+(\.\d+)? (GiB|ms|s)\b/g, 'N $2'],
  [/(?<=Node +)\S.*/g, 'VERSION (PATH)'],
  [/(?<=cores +)\S.*/g, 'N'],
  [/(?<=storage +)\S.*/g, 'DRIVER in FOLDER'],
  [/(?<=^image: +|(Kafka \S+|Toxiproxy) +)[\w./-]+:\d.*$/gm, 'IMAGE'],
  [/(?<=^controller +)\S.*/gm, 'CONTROLLER'],
  [/(?<=pid: )\d+/g, 'PID'],
  [/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME'],
  [/(?<=Docker )\d[\w.+~-]*/g, 'VERSION'],
  [/(?<=engine.*, via )\S.*/g, 'ADDRESS'],
  // Compose is optional.
  [/^(ok|note) +Compose .*\n( {18}.*\n)*/gm, ''],
];

test('a cluster of "up" serves, breaks and heals; "clean" keeps it, and "down" removes it', async () => {
  const parts: string[] = [];
  const show = async (line: string) => {
    const { status, stdout, stderr } = await execute(line.split(' '));
    expect(status, stderr + stdout).toBe(0);
    const output = masks.reduce((text, [pattern, mask]) => text.replace(pattern, mask), stdout + stderr);
    parts.push(`$ ${programName} ${line}\n${output}[exit status ${status}]\n`);
    return stdout;
  };
  const readStatus = async (): Promise<ClusterStatus[]> =>
    JSON.parse((await execute(['status', '--json'])).stdout);
  await show('setup');
  await show('doctor');
  const shown = await show('up --mode kraft-combined');
  const servers = (await readStatus())[0]!.bootstrapServers;
  expect(servers).toHaveLength(3);
  expect(shown).toContain(servers.join(','));
  await show('inject kill node-1');
  await show('status');
  expect(await readStatus()).toMatchObject([
    {
      faults: [{ fault: 'kill', nodes: ['node-1'], evidence: { 'node-1 exitCode': 137 } }],
      health: { nodes: { 'node-1': 'not running', 'node-2': 'answers', 'node-3': 'answers' } },
    },
  ]);
  await show('heal');
  expect(await readStatus()).toMatchObject([{ faults: [] }]);
  await show('clean');
  const admin = openAdmin({ bootstrapServers: servers }, 'test');
  expect((await admin.topicState('')).brokers).toHaveLength(3);
  await admin.close();
  await show('down');
  expect(await listResources()).toEqual([]);
  if (process.env.RECORD_TERMINAL) writeFileSync(recording, parts.join('\n'));
});
