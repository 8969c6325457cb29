import '../with-extensions.ts';
import { expect, test } from 'vitest';
import { includesNight } from '../../src/session/project/suite-members.ts';
import { explainUnsuitable, selectExperiments } from '../../src/session/select-experiments.ts';
import { enterProject, teamFiles } from './project/in-project.ts';

async function select(suite: string, experiment: string[] = [], suites = {}) {
  enterProject(teamFiles);
  const selected = await selectExperiments({ suite, experiment } as never, { suites } as never, undefined);
  return selected.map(({ name }) => name);
}

test('suites are combined and extended, on the command line and in the project', async () => {
  const wanted = new Set([...(await select('essentials')), ...(await select('core')), 'ours']);
  const suites = { ours: ['essentials', 'more'], more: ['core', './ours.ts'] };
  for (const names of [
    await select('essentials,core', ['./ours.ts']),
    await select('essentials, core,./ours.ts'),
    await select('ours', [], suites),
  ])
    expect(names.toSorted()).toEqual([...wanted].sort());
  expect(includesNight('ours', { suites })).toBe(true);
  expect(includesNight('more', { suites })).toBe(false);
});

test('a suite of the project can extend the built-in one that it replaces', async () => {
  expect(await select('core', [], { core: ['core', './ours.ts'] })).toEqual([
    ...(await select('core')),
    'ours',
  ]);
});

test('suites that include each other end', async () => {
  expect(await select('a', [], { a: ['b', 'kill-leader'], b: ['a'] })).toEqual(['kill-leader']);
});

test.each(['essentials,zonse', 'kill-leader'])('--suite %s is refused', async (suite) => {
  await expect(select(suite)).rejects.toThrow('--suite');
});

test('a night with one broker leaves out the failovers, and keeps the outages of all brokers', async () => {
  const request = { suite: 'essentials', experiment: [], brokers: 1, mode: ['kraft-combined'] } as never;
  const night = await selectExperiments(request, undefined, undefined);
  const skipped = night
    .filter((each) =>
      explainUnsuitable(each, request, { clients: [], files: {} } as never)?.includes('failover'),
    )
    .map(({ name }) => name);
  expect(skipped).toEqual(expect.arrayContaining(['broker-crashes', 'broker-is-cut-off', 'brokers-restart']));
  expect(skipped).toContain('drop-quorum');
  for (const kept of ['all-brokers-crash', 'service-crashes', 'add-latency'])
    expect(skipped).not.toContain(kept);
});
