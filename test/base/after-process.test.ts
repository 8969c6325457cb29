import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

test('a command runs after a process that was killed, unless it was cancelled', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-after-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const script = `
    const { runAfterThisProcess } = await import('./src/base/launch.ts');
    const [first, second] = ['cancelled', 'a file'].map((name) => '${folder}/' + name);
    runAfterThisProcess('touch', first)[Symbol.dispose]();
    runAfterThisProcess('sh', '-c', 'sleep 0.3; touch "$0"', second);
    console.log('ready');
    setInterval(() => {}, 1000);`;
  const program = spawn(process.execPath, ['--input-type=module', '--eval', script], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  await once(program.stdout, 'data');
  expect(readdirSync(folder)).toEqual([]);
  program.kill('SIGKILL');
  await expect.poll(() => readdirSync(folder), { timeout: 10_000 }).toEqual(['a file']);
});
