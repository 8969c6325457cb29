import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { compose } from '../../../src/entry/commands/compose.ts';
import type { Request } from '../../../src/entry/commands/definitions/index.ts';
import { terminalOf } from './quiet-terminal.ts';

const say = () => {};
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-compose-'));
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

test('writes the file and its folder, and prints the path', async () => {
  const out = join(folder, 'new/cluster.yaml');
  expect(
    await compose({ mode: ['zk'], brokers: 1, set: ['zookeeper:tickTime=500'], out }, terminalOf(say)),
  ).toBe(0);
  expect(readFileSync(out, 'utf8')).toMatch(/^# Kafka 3\.9\.2 in ZooKeeper mode/);
  expect(readFileSync(out, 'utf8')).toContain('tickTime=500\n');
  expect(process.stdout.write).toHaveBeenCalledWith(`${out}\n`);
});

test('uses the image of --image', async () => {
  const out = join(folder, 'cluster.yaml');
  await compose({ image: 'mine:1', out }, terminalOf(say));
  expect(readFileSync(out, 'utf8')).toMatch(/image: \$\{KAFKA_IMAGE:-mine:1\}\n/);
  expect(readFileSync(out, 'utf8')).toContain('/opt/kafka/libs/*:/usr/share/java/kafka/*');
});

test.each<[string, Request<'compose'>, RegExp]>([
  ['a Kafka version without the mode', { mode: ['zk'], kafka: '4.3.1' }, /no ZooKeeper mode/],
  ['two modes in one file', { mode: ['zk', 'kraft'] }, /--out writes one file/],
  ['an unknown ZooKeeper setting', { mode: ['zk'], set: ['zookeeper:ticktime=1'] }, /has no setting/],
  [
    'a role that the mode does not have',
    { mode: ['kraft'], set: ['zookeeper:tickTime=1'] },
    /has no zookeeper/,
  ],
])('refuses %s and writes nothing', async (_, flags, reason) => {
  const out = join(folder, 'cluster.yaml');
  const refusal = compose({ ...flags, out }, terminalOf(say));
  await expect(refusal).rejects.toThrow(reason);
  await expect(refusal).rejects.toThrow(UsageError);
  expect(() => readFileSync(out)).toThrow();
});

test('refuses a file that cannot be written', async () => {
  writeFileSync(join(folder, 'file'), '');
  const refusal = compose({ out: join(folder, 'file/cluster.yaml') }, terminalOf(say));
  await expect(refusal).rejects.toThrow(UsageError);
  await expect(refusal).rejects.toThrow(/^cannot write/);
});
