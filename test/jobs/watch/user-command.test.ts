import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, test } from 'vitest';
import { formatCommand } from '../../../src/base/format-command.ts';
import { requireProgram } from '../../../src/jobs/watch/user-command.ts';

test('refuses a program that does not exist, before anything begins', () => {
  expect(() => requireProgram('docker compose restart')).toThrow(
    'pass the command and its arguments without quotes',
  );
  expect(() => requireProgram('./no-such-script.sh')).toThrow('cannot find the program');
  for (const program of ['sh', 'true', process.execPath]) requireProgram(program);
});

test('shows a command as a shell takes it', () => {
  expect(formatCommand(['sh', '-c', "echo 'a b'", '--to=4.3'])).toBe(`sh -c 'echo '\\''a b'\\''' --to=4.3`);
});

/** Its command counts the signals that it gets within a second after the first. */
const counter = `let n = 0; process.on('SIGTERM', () => n++ || setTimeout(() => process.exit(n), 1000)); console.log('ready'); setInterval(() => {}, 1e3)`;
const program = `
import { startCommand } from '${new URL('../../../src/jobs/watch/user-command.ts', import.meta.url)}';
const command = startCommand([process.execPath, '-e', ${JSON.stringify(counter)}], {}, console.error);
process.on('SIGTERM', () => command.forward('SIGTERM'));
console.log('handled');
process.exit(await command.ended);`;

test.concurrent.each([
  ['the watch alone', 1],
  ['its process group', -1],
])('a signal to %s reaches the command once', async (_, sign) => {
  const child = spawn(process.execPath, ['--input-type=module', '-e', program], { detached: true });
  let printed = '';
  child.stdout.on('data', (text) => {
    printed += text;
  });
  await expect.poll(() => printed.length, { timeout: 20_000 }).toBe('ready\nhandled\n'.length);
  process.kill(sign * child.pid!, 'SIGTERM');
  expect(await once(child, 'exit')).toEqual([1, null]);
});
