/** The write errors are real: the shell limits the size of files. */
import { spawnSync } from 'node:child_process';
import { chmodSync, readdirSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { addChecksum } from '../../src/base/generated-file.ts';
import { writeFiles, writeWholeFile } from '../../src/base/write-files.ts';
import { createFolder, readFolder } from '../jobs/init/folder.ts';

const cli = join(import.meta.dirname, '../../src/cli.ts');

function runWithSizeLimit(kilobytes: number, cwd: string, args: string) {
  const script = `ulimit -f ${kilobytes}; exec "$0" "$1" ${args}`;
  const { status, stderr } = spawnSync('bash', ['-c', script, process.execPath, cli], {
    cwd,
    encoding: 'utf8',
  });
  return { status, stderr: stderr.replaceAll(/\s+/g, ' ') };
}

const partitions = Array.from({ length: 300 }, (_, i) => {
  const broker = (i % 3) + 1;
  return `\tTopic: orders\tPartition: ${i}\tLeader: ${broker}\tReplicas: ${broker}\tIsr: ${broker}\n`;
});
const topics = `Topic: orders\tPartitionCount: 300\tReplicationFactor: 1\tConfigs:\n${partitions.join('')}`;

test.each([
  [3, '.github/workflows/kafka-chaos.yml', 64],
  [8, 'kafka-chaos/reassignment.json', 2],
])('with a limit of %i kB, init names %s and leaves nothing', (kilobytes, path, expectedStatus) => {
  const folder = createFolder({ 'topics.txt': topics });
  const { status, stderr } = runWithSizeLimit(kilobytes, folder, 'init --topics topics.txt --ci github');
  expect(stderr).toContain(`cannot write ${path}: file too large (EFBIG); init has kept none of its files`);
  expect([status, readdirSync(folder)]).toEqual([expectedStatus, ['topics.txt']]);
});

test('a file of --out that cannot be written keeps its earlier content', () => {
  const earlier = addChecksum('earlier', 'xml');
  const folder = createFolder({ 'advice.md': earlier });
  const { stderr } = runWithSizeLimit(1, folder, 'recommend zookeeper-session-timeout --out advice.md');
  expect(stderr).toContain('cannot write advice.md: file too large');
  expect(readFolder(folder)).toEqual({ 'advice.md': earlier });
});

test('no file is replaced if a later one cannot be written', () => {
  const folder = createFolder({ first: 'earlier' });
  const files = ['first', 'first/second'].map((name) => ({ path: join(folder, name), content: 'new' }));
  expect(() => writeFiles(files)).toThrow(/second: not a directory/);
  expect(readFolder(folder)).toEqual({ first: 'earlier' });
});

test('a file keeps its permissions, and a link keeps its target', () => {
  const folder = createFolder({ private: '', target: '' });
  chmodSync(join(folder, 'private'), 0o600);
  symlinkSync('target', join(folder, 'link'));
  for (const name of ['private', 'link']) writeWholeFile(join(folder, name), 'new');
  expect(readFolder(folder)).toEqual({ private: 'new', target: 'new' });
  expect(statSync(join(folder, 'private')).mode & 0o777).toBe(0o600);
});
