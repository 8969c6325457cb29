/** The five basic failures, by name, as a suite, and in a team's night. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadExperiment } from '../../../src/runner/experiment/load.ts';
import { selectLimits } from '../../../src/runner/experiment/tolerance.ts';
import { createFolder } from '../../jobs/init/folder.ts';
import { execute } from './execute.ts';

const core = ['kill-leader', 'drop-quorum', 'fill-disk', 'add-latency', 'not-enough-replicas'];

async function dryRun(...args: string[]) {
  const { status, stdout, stderr } = await execute(['run', ...args, '--dry-run', '--verbose']);
  expect(status, stderr).toBe(0);
  const runs = stdout.match(/^[a-z-]+ (zk|kraft|kraft-combined)(?=[:, ])/gm) ?? [];
  return { runs: runs.toSorted(), text: `${stdout}${stderr}`.replaceAll(/\s+/g, ' ') };
}

const project = (lines: string[], files = {}) => [
  '--config',
  join(createFolder({ 'kafka-chaos.yaml': lines.join('\n'), ...files }), 'kafka-chaos.yaml'),
];

test('each runs in both modes, by its name and in the suite core', async () => {
  const expected = core.flatMap((name) => [`${name} kraft`, `${name} zk`]).sort();
  expect((await dryRun(...core)).runs).toEqual(expected);
  expect((await dryRun('--suite', 'core')).runs).toEqual(expected);
});

test.each(core)('%s changes no setting, so it is the same in both modes and in any setup', async (name) => {
  const { settings, topic, modes } = await loadExperiment(name);
  expect([settings, topic.config ?? {}, modes]).toEqual([{}, {}, ['zk', 'kraft', 'kraft-combined']]);
});

test('the expected latency follows the latency that is added', async () => {
  const { text } = await dryRun('add-latency', '--set', 'fault:latencyMs=200');
  expect(text.match(/latencyMs\.during\.p50 [^)]*/)?.[0]).toBe('latencyMs.during.p50 ≥ 400 ms');
});

test.each(['zk', 'kraft', 'kraft-combined'])('a night in %s has the last three, too', async (mode) => {
  const { runs, text } = await dryRun(...project(['kafka: 3.9.2', `mode: ${mode}`, 'max-outage: 30s']));
  for (const name of ['drop-quorum', 'add-latency', 'not-enough-replicas'])
    expect(runs).toContain(`${name} ${mode}`);
  expect(text).toContain('Kafka recovers after the fault is healed');
  // With the team's own min.insync.replicas, Kafka may have no reason to refuse.
  expect(text).not.toContain('errors.NOT_ENOUGH_REPLICAS');
});

test('a night without followers skips not-enough-replicas', async () => {
  const files = { 'server.properties': 'process.roles=broker\ndefault.replication.factor=1\n' };
  const { text } = await dryRun(...project(['kafka: 3.9.2', 'broker-config: server.properties'], files));
  expect(text).toMatch(/not-enough-replicas, because .* only one replica/);
});

test('where Kafka must refuse, only the limits of records and of the recovery apply', async () => {
  const kept = { 'safety.duplicates': 0, 'recovery.afterHealingMs': 30_000, 'service.resumedMs': 5_000 };
  const limits = {
    ...kept,
    'errors.NOT_ENOUGH_REPLICAS': 0,
    'admin.longestMs': 9,
    'libraries.failedWrites': 0,
  };
  for (const name of ['drop-quorum', 'not-enough-replicas', 'all-brokers-crash'])
    expect(selectLimits(limits, await loadExperiment(name))).toEqual(kept);
  const withLatency = { ...limits, 'latencyMs.during.p99': 50 };
  expect(selectLimits(withLatency, await loadExperiment('add-latency'))).toEqual(limits);
  expect(selectLimits(withLatency, await loadExperiment('broker-crashes'))).toEqual(withLatency);
});

test.each(['--set topic:min.insync.replicas=1', '--acks 1'])(
  'with %s, Kafka need not refuse',
  async (option) => {
    const { text } = await dryRun('not-enough-replicas', ...option.split(' '));
    expect(text).not.toContain('errors.NOT_ENOUGH_REPLICAS');
    expect(text).toContain('skipped: "writes are rejected with NOT_ENOUGH_REPLICAS"');
  },
);

test('what was accepted for an experiment of one mode is accepted for drop-quorum', async () => {
  const accept = 'accept: { zk-majority-down: { limits: { safety.lost: 5 }, why: a test } }';
  const since = ['--since', createFolder({}), '--accept-worse', 'drop-quorum'];
  const { text } = await dryRun('drop-quorum', ...project(['mode: zk', accept]), ...since);
  expect(text).toContain('accepted instead: safety.lost ≤ 5');
});

test("a project's own suite core keeps its meaning", async () => {
  const own = project(['kafka: 3.9.2', 'mode: kraft', 'suites: { core: [stop-leader] }']);
  expect((await dryRun('--suite', 'core', ...own)).runs).toEqual(['stop-leader kraft']);
});
