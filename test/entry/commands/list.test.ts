import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { commands } from '../../../src/entry/commands/definitions/index.ts';
import { list as command, listNames } from '../../../src/entry/commands/list.ts';
import { similarExperiments } from '../../../src/entry/commands/similar-experiments.ts';
import { loadAllExperiments } from '../../../src/runner/experiment/load.ts';
import { terminalOf } from './quiet-terminal.ts';

const list = (name?: string, group?: string) => command({ name, group }, terminalOf());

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

test('a terminal gets the essentials, the similar experiments, and the other groups', async () => {
  await list();
  const essentials = experiments.filter(({ suites }) => suites.includes('essentials'));
  expect(printed.match(/(?<=^ {2})\S+/gm)).toEqual(
    [...essentials, ...similarExperiments].map(({ name }) => name),
  );
  expect(printed).toMatch(/^Other groups: .*brokers, /m);
});

test('similar experiments exist, and last as long as the list says', () => {
  const byName = new Map(experiments.map((each) => [each.name, each]));
  for (const { name, essential, difference } of similarExperiments) {
    expect(byName.get(essential)?.suites, essential).toContain('essentials');
    const { method } = byName.get(name)!;
    const [, seconds] = /for (\d+) s/.exec(difference) ?? [];
    if (seconds) expect(method, name).toContainEqual({ do: 'wait', durationMs: 1000 * Number(seconds) });
  }
});

test.each(['zone-lost', 'zone-is-lost'])('the details of %s say how its twin differs', async (name) => {
  await list(name);
  expect(printed).toMatch(/Similar +zone-lost is like zone-is-lost, but always zone a/);
});

test('lists one group', async () => {
  await list('experiments', 'clients');
  expect(printed).toContain('frozen-leader');
  expect(printed).not.toContain('kill-leader');
  await expect(list('experiments', 'brokres')).rejects.toThrow('did you mean brokers');
  await expect(list('faults', 'brokers')).rejects.toThrow('only "list experiments" takes a group');
});

test('a pipe gets every experiment on one line, the essentials first', async () => {
  process.stdout.isTTY = false;
  await list();
  const lines = printed.split('\n').map((line) => line.trim().replace(/ +/, ' '));
  expect(lines).toEqual(expect.arrayContaining(experiments.map(({ name, shows }) => `${name} ${shows}`)));
  expect(/^ {2}(\S+)/m.exec(printed)![1]).toBe('all-brokers-crash');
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
