/** The answers of docs/examples/teams/README.md that need no cluster. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { makeDecision } from '../../src/judge/verdicts/decide-run.ts';
import { execute } from '../entry/commands/execute.ts';
import { readFolder } from '../jobs/init/folder.ts';
import { changeRuns, readReference } from '../reports/team-nights.ts';
import { enterProject } from '../session/project/in-project.ts';

const readTeam = (name: string) => readFolder(join(import.meta.dirname, '../../docs/examples/teams', name));

test.each([
  ['shop', 'kraft'],
  ['logistics', 'zk'],
  ['payments', 'kraft-combined'],
])('recommend has no change for %s', async (team, mode) => {
  enterProject(readTeam(team));
  const { status, stdout } = await execute(['recommend']);
  expect(status).toBe(0);
  expect(stdout).toContain('No change is needed');
  expect(stdout).toContain(`--mode ${mode} with Kafka 3.9.2,`);
});

test("init reads the cluster of payments from Strimzi's resources", async () => {
  const { 'kafka-chaos.yaml': _, ...files } = readTeam('payments');
  enterProject(files);
  const init = await execute(['init', '--broker-config', 'kafka.yaml', '--topics', 'topics.yaml']);
  expect(init.status).toBe(0);
  const keys = parse(readFileSync('kafka-chaos.yaml', 'utf8'));
  expect(keys).toMatchObject({ kafka: '3.9.2', mode: 'kraft-combined' });
  const { stdout } = await execute(['run', 'broker-crashes', '--dry-run', '--verbose']);
  expect(stdout).toContain('replica.lag.time.max.ms=7000');
  for (const topic of ['payments', 'ledger-entries', 'settlements'])
    expect(stdout).toContain(`topic ${topic}:`);
});

const stall = { silenceMs: 60_000, slowestMs: 60_000 };

test.each(['shop', 'logistics', 'payments'])('a stall of its service fails a run of %s', (team) => {
  const night = changeRuns(readReference(`teams/${team}/green`), (run) => ({
    ...run,
    service: { ...run.service!, ...stall },
  }));
  const { run } = night.results.find(({ experiment }) => experiment === 'broker-crashes')!;
  const failed = run!.expectations.filter(({ outcome }) => outcome === 'failed');
  expect(failed.map(({ measure }) => measure)).toEqual(['service.silenceMs', 'service.slowestMs']);
  expect(run!.outcome).toBe('failed');
});

test('a stall of its service turns the Go for the upgrade of logistics into a No-go', () => {
  const run = readReference('teams/logistics/whole-way').results[0]!.run!;
  expect(makeDecision(run).verdict).toBe('go');
  const { verdict, checklist } = makeDecision({ ...run, service: { ...run.service!, ...stall } });
  expect(verdict).toBe('no-go');
  expect(checklist.filter(({ passed }) => passed === false).map(({ id }) => id)).toEqual([
    'limit:service.silenceMs',
    'limit:service.slowestMs',
  ]);
});
