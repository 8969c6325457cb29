import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { commands } from '../../../src/entry/commands/definitions/index.ts';
import { list as command, commonExperiments, listNames } from '../../../src/entry/commands/list.ts';
import { loadAllExperiments } from '../../../src/runner/experiment/load.ts';
import { terminalOf } from './quiet-terminal.ts';

const list = (name?: string) => command({ name }, terminalOf());

let printed: string;
beforeEach(() => {
  printed = '';
  process.stdout.isTTY = true;
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    printed += text;
    return true;
  });
});
const { isTTY } = process.stdout;
afterEach(() => {
  vi.restoreAllMocks();
  process.stdout.isTTY = isTTY;
});

const experiments = await loadAllExperiments();

test('a terminal gets the common experiments, and the way to the others', async () => {
  await list();
  expect(printed.match(/(?<=^ {2})\S+/gm)).toEqual(commonExperiments);
  expect(printed).toContain(`list experiments" shows all ${experiments.length} experiments`);
});

test('a pipe gets every experiment on one line, the common ones first', async () => {
  process.stdout.isTTY = false;
  await list();
  const lines = printed.split('\n').map((line) => line.trim().replace(/ +/, ' '));
  expect(lines).toEqual(expect.arrayContaining(experiments.map(({ name, shows }) => `${name} ${shows}`)));
  expect(lines[1]).toMatch(/^kill-leader /);
});

test('lists the suites with their sizes', async () => {
  await list('suites');
  expect(printed).toMatch(/^ {2}smoke +3 experiments\. A quick check/m);
});

test('the help names every list', () => {
  const help = commands.list.arguments['[name]'];
  expect(listNames.filter((name) => !help.includes(name))).toEqual([]);
});

test('lists all experiments by subject, with whole descriptions', async () => {
  expect(await list('experiments')).toBe(0);
  const text = printed.replaceAll(/\s+/g, ' ');
  expect(experiments.filter(({ shows }) => !text.includes(shows))).toEqual([]);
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
  await list('pause-leader');
  expect(printed).toMatch(/^ {2}Fault lasts +25 s /m);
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
