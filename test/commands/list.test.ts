import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '../../src/base/errors.ts';
import { list as command, listNames } from '../../src/commands/list.ts';
import { terminalOf } from './quiet-terminal.ts';

const list = (name?: string) => command({ name }, terminalOf());

let printed: string;
beforeEach(() => {
  printed = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    printed += text;
    return true;
  });
});
afterEach(() => vi.restoreAllMocks());

test('lists the experiments by subject', async () => {
  expect(await list()).toBe(0);
  expect(printed).toMatch(/^brokers\n {2}broker-disk-full /m);
  expect(printed).toMatch(/^zookeeper\n/m);
});

test.each(listNames)('no line of %s is longer than 80 columns', async (name) => {
  await list(name);
  const lines = printed.split('\n');
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});

test('shows one experiment in full', async () => {
  await list('kill-leader');
  expect(printed).toMatch(/^kill-leader\n\n {2}Summary /);
  expect(printed).toMatch(/^ {2}Method +kill: /m);
  expect(printed).toMatch(/safety\.lost = 0$/m);
});

test('shows a fault with its parameters', async () => {
  await list('latency');
  expect(printed).toMatch(/^ {2}latencyMs /m);
});

test('suggests the closest name', async () => {
  const typo = list('kil-leader');
  await expect(typo).rejects.toThrow(UsageError);
  await expect(typo).rejects.toThrow(/did you mean kill-leader/);
  await expect(list('constructor')).rejects.toThrow(/there is no "constructor" to list/);
});
