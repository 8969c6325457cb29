/** Whom a night judges, and by what. */

import { beforeAll, expect, test } from 'vitest';
import { loadExtensions } from '../../src/entry/extensions.ts';
import { upgradeCommand } from '../../src/jobs/upgrade/definition.ts';
import { upgradeExperiment, useLightWorkload } from '../../src/jobs/upgrade/rehearsal/upgrade-experiment.ts';
import { loadExperiment } from '../../src/runner/experiment/load.ts';
import { nameLibraries } from '../../src/runner/experiment/workload.ts';
import { runCommand } from '../../src/session/options/run-command.ts';
import { planRuns } from '../../src/session/plan-runs.ts';
import { resolveSetup } from '../../src/session/team-setup.ts';

beforeAll(loadExtensions);

const say = (): void => {};
const night = { suite: 'essentials' };
const service = { serviceCommand: 'node invoices.mjs', input: 'orders', output: 'invoices' };

const equip = async (name: string, options: object, project?: object) =>
  (await resolveSetup(runCommand.setup, options, { say, project: project as never })).equip(
    await loadExperiment(name),
  );

test.each<[string, object, string[]]>([
  ['broker-hangs', night, ['java']],
  ['broker-hangs', { maxOutage: 20_000 }, ['java']],
  ['broker-hangs', { ...night, client: 'kafkajs' }, ['kafkajs']],
  ['broker-hangs', { ...night, ...service }, []],
  ['kill-leader', { suite: 'core' }, ['kafkajs']],
])('%s with %o reads with %o', async (name, options, readers) => {
  expect(nameLibraries((await equip(name, options)).workload).readers).toEqual(readers);
});

test('a rehearsal without clients runs and judges Java, and no kafkajs', async () => {
  const setup = await resolveSetup(upgradeCommand.setup, { maxOutage: 10_000 }, { say });
  const rehearsal = useLightWorkload(upgradeExperiment({ from: '3.9.2', to: '4.4.0', mode: 'kraft' }));
  const { workload, objectives } = setup.equip(rehearsal);
  expect(nameLibraries(workload)).toEqual({ writers: ['java'], readers: ['java'] });
  expect(objectives).toMatchObject({ clients: ['java'], isClientAssumed: true });
});

test('a night without clients has the failures of clients, a power loss and a stalled disk', async () => {
  const request = { ...night, experiment: [], dryRun: true } as never;
  const { planned } = await planRuns(request, { say, signal: new AbortController().signal });
  expect(planned.map(({ experiment }) => experiment.name)).toEqual(
    expect.arrayContaining(['client-crashes', 'coordinator-crashes', 'all-brokers-crash', 'stalled-disk']),
  );
});

test('only a night without a limit is limited by the timeouts', async () => {
  expect((await equip('broker-hangs', night)).objectives).toMatchObject({ isLimitedByTimeouts: true });
  const { objectives } = await equip('broker-hangs', { ...night, maxOutage: 20_000 });
  expect(objectives).not.toHaveProperty('isLimitedByTimeouts');
});

const accept = { 'stalled-disk': { maxOutageMs: 120_000, limits: {}, topics: [], why: 'a watchdog' } };

test.each<[string, object, object | undefined, boolean, boolean]>([
  ['no limit', night, undefined, false, false],
  ['a limit that is longer than the stall', { ...night, maxOutage: 300_000 }, undefined, true, true],
  ['an acceptance', { ...night, maxOutage: 20_000 }, { accept, unused: [] }, true, false],
  ['only a service', { ...night, ...service, maxOutage: 20_000 }, undefined, false, false],
])('a stalled disk with %s', async (_, options, project, isLimited, mustRecover) => {
  const { objectives, expectations } = await equip('stalled-disk', options, project);
  expect(!objectives!.forcesOutage).toBe(isLimited);
  expect(expectations.some(({ measure }) => measure === 'outages.untilHealed')).toBe(mustRecover);
});
