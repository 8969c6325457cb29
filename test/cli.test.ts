import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { explainError } from '../src/base/defect.ts';
import { Interruption } from '../src/base/errors.ts';

const cli = join(import.meta.dirname, '../src/cli.ts');

test('a signal ends a command without cleanup at once', {
  timeout: 30_000,
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-cli-'));
  const file = join(folder, 'history.ndjson');
  execFileSync('mkfifo', [file]);
  const check = spawn(process.execPath, [cli, 'check', folder], { stdio: 'ignore' });
  const ended = once(check, 'close');
  // Opening succeeds once the program reads the pipe; it then waits for data that never comes.
  const writer = await open(file, 'w');
  try {
    check.kill('SIGTERM');
    await expect(ended).resolves.toEqual([null, 'SIGTERM']);
  } finally {
    await writer.close();
    rmSync(folder, { recursive: true });
  }
});

test('an error in a callback lets a command end by itself, so that it can remove its clusters', {
  timeout: 30_000,
}, () => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-cli-'));
  const file = join(folder, 'late.ts');
  // It throws while the command reads it.
  const source = `setTimeout(() => { throw new Error('too late'); });
    await new Promise((done) => setTimeout(done, 100));
    export default {
      name: 'late', shows: 'x', method: [],
      expectations: [{ name: 'nothing lost', measure: 'safety.lost', equals: 0 }],
    };`;
  writeFileSync(file, source);
  const { stdout, stderr } = spawnSync(process.execPath, [cli, 'run', file, '--dry-run'], {
    env: { ...process.env, TMPDIR: folder },
    encoding: 'utf8',
  });
  rmSync(folder, { recursive: true });
  expect(stderr).toContain('too late');
  expect(stdout).toContain('Nothing was started.');
});

test('Ctrl-C is not called a defect', () => {
  expect(explainError(new Interruption('interrupted by SIGINT'))).toBe('interrupted by SIGINT');
});

test.runIf(process.platform === 'linux').each([
  ['a full device', '"$@" > /dev/full', 2],
  ['a file that takes only a part', 'ulimit -f 1; "$@" > help.txt', 2],
  ['a reader that has gone', 'set -o pipefail; "$@" | true', 0],
])('the exit status after output to %s', { timeout: 30_000 }, (_, script, expected) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-cli-'));
  const command = [process.execPath, cli, 'help', '--all'];
  const { status, stderr } = spawnSync('bash', ['-c', script, 'bash', ...command], { cwd: folder.path });
  expect([status, stderr.includes('cannot write to standard output')]).toEqual([expected, expected !== 0]);
});
