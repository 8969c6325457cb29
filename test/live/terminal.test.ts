/**
 * Writes terminal.txt: what people see of the commands that need a Docker engine. `--update` brings it up to
 * date. ../commands/terminal.txt shows it beside the help of each command.
 */
import { expect, test } from 'vitest';
import { programName } from '../../src/base/program-name.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import { listResources } from './engine.ts';
import { execute } from './program.ts';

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
    const output = masks.reduce((text, [pattern, mask]) => text.replace(pattern, mask), stdout + stderr);
    parts.push(`$ ${programName} ${line}\n${output}[exit status ${status}]\n`);
    return stdout;
  };
  await show('setup');
  await show('doctor');
  const servers = /bootstrap servers +(\S+)/.exec(await show('up --mode kraft-combined'))![1]!.split(',');
  expect(servers).toHaveLength(3);
  await show('inject kill node-1');
  await show('status');
  await show('heal');
  await show('clean');
  const admin = openAdmin({ bootstrapServers: servers }, 'test');
  expect((await admin.topicState('')).brokers).toHaveLength(3);
  await admin.close();
  await show('down');
  expect(await listResources()).toEqual([]);
  await expect(parts.join('\n')).toMatchFileSnapshot('terminal.txt');
});
