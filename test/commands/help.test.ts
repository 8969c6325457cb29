import { afterEach, expect, test, vi } from 'vitest';
import { commands } from '../../src/commands/definitions/index.ts';
import { runProgram } from '../../src/commands/program.ts';
import { terminalOf } from './quiet-terminal.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

async function execute(...args: string[]) {
  let printed = '';
  const print = (text: string | Uint8Array) => {
    printed += text;
    return true;
  };
  for (const stream of [process.stdout, process.stderr]) vi.spyOn(stream, 'write').mockImplementation(print);
  const status = await runProgram(
    args,
    terminalOf((line) => print(`${line}\n`)),
  );
  return { status, printed };
}

test('without arguments, only the help is printed, and the status is that of wrong usage', async () => {
  const { printed: help } = await execute('--help');
  expect(await execute()).toEqual({ status: 64, printed: help });
});

test.each([
  ['help rnu', 'did you mean run?'],
  ['-v', 'did you mean --version'],
  ['run -v', 'did you mean --verbose?'],
  ['--hlep', 'did you mean --help?'],
  ['run --hlep', 'did you mean --help?'],
])('"%s" gets a suggestion', async (line, suggestion) => {
  const { status, printed } = await execute(...line.split(' '));
  expect(status).toBe(64);
  expect(printed).toContain(suggestion);
  expect(printed).not.toContain('Usage:');
});

test.each(['', ...Object.keys(commands)])('the help of "%s" fits 50 columns', async (name) => {
  vi.stubEnv('COLUMNS', '50');
  const { status, printed } = await execute(...(name === '' ? [] : [name]), '--help');
  expect(status).toBe(0);
  expect(printed.split('\n').filter((line) => line.length > 50)).toEqual([]);
});
