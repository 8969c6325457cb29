/**
 * Stored files get the present names. Users can give the earlier ones to their own suites and experiments.
 */
import { expect, test } from 'vitest';
import { translate, translateHeader } from '../../src/base/compatibility/formats.ts';
import { commands } from '../../src/entry/extensions.ts';
import { serializeSuite } from '../../src/judge/formats/suite-json.ts';
import { readProjectFile } from '../../src/session/project/read-file.ts';
import { execute } from '../entry/commands/execute.ts';
import { enterProject } from '../session/project/in-project.ts';

const health = 'http://shop.invalid/';

test('a project file of an earlier release gets the present keys, limits, suites and experiments', () => {
  enterProject({
    'kafka-chaos.yaml': `app: ./shop
app-health: ${health}
suite: applications
suites: { merge: [broker-disk-full, zk-majority-down], quick: 'three-zones, kill-leader' }
upgrade: { pipeline: streams }
limits: { app.longestMs: 5s }
accept: { app-freezes: { why: known, limits: { pipeline.duplicated: 9 } } }`,
  });
  expect(readProjectFile('kafka-chaos.yaml', commands)).toMatchObject({
    entries: [
      { name: 'serviceCommand', value: './shop' },
      { name: 'serviceHealth', value: health, line: 2 },
      { name: 'suite', value: 'service-operations' },
      { name: 'builtInService', value: 'streams', section: 'upgrade' },
    ],
    suites: { merge: ['fill-disk', 'drop-quorum'], quick: ['add-latency', 'kill-leader'] },
    limits: { 'serviceHealth.longestMs': 5_000 },
    accept: { 'service-freezes': { limits: { 'service.duplicated': 9 } } },
  });
});

test("a team's own suite nightly runs its own experiment three-zones", async () => {
  enterProject({
    'three-zones.ts': `export default {
      name: 'three-zones', shows: 'Our own.', method: [],
      expectations: [{ name: 'nothing is lost', measure: 'safety.lost', equals: 0 }],
    }`,
    'kafka-chaos.yaml': `suite: nightly
suites: { nightly: [./three-zones.ts] }
accept: { three-zones: { why: known, limits: { safety.lost: 1 } } }`,
  });
  expect(readProjectFile('kafka-chaos.yaml', commands).accept).toHaveProperty('three-zones');
  const { status, stdout, stderr } = await execute(['run', '--dry-run', '--verbose']);
  expect(status, stderr).toBe(0);
  expect(stdout).toMatch(/^three-zones kraft: Our own/m);
  expect(stdout).not.toContain('add-latency');
});

const createSuite = (suite: string, experiment: string) => ({
  selection: { suite },
  accepted: [experiment],
  planned: [{ experiment }],
  excluded: [{ experiment }],
  runs: [{ experiment, command: `run ${experiment} --seed 1` }],
  repetition: { args: `--suite ${suite}` },
});

test.each([
  ['suite/4', createSuite('pipelines', 'app-freezes'), createSuite('service-guarantees', 'service-freezes')],
  ['suite/5', createSuite('nightly', 'three-zones'), createSuite('extended', 'add-latency')],
])('a suite or baseline of an earlier release gets the present names: %s', (format, stored, present) => {
  expect(translate({ schema: `kafka-chaos/${format}`, ...stored })).toMatchObject(present);
});

test('a suite that this version writes keeps its names', () => {
  const planned = [{ index: 0, experiment: 'three-zones', mode: 'kraft', n: 1 } as const];
  const about = { what: 'x', startedAt: '2027-01-01T00:00:00Z', seed: 1, parallel: 1, kafkaVersion: '4.4.0' };
  const stored = JSON.parse(serializeSuite({ ...about, planned, selection: { suite: 'nightly' } }, []));
  expect(translate(stored)).toMatchObject({ planned, selection: { suite: 'nightly' } });
});

test.each([
  ['0.3.0', 'add-latency'],
  ['0.4.0', 'three-zones'],
  ['0.10.0', 'three-zones'],
])('a run and a history of three-zones by %s belong to %s', (version, experiment) => {
  const harness = { version };
  const run = { schema: 'kafka-chaos/run/4', experiment: 'three-zones', harness };
  expect(translate(run)).toMatchObject({ experiment });
  expect(translateHeader({ version: 4, experiment: 'three-zones', facts: { harness } })).toMatchObject({
    experiment,
  });
});
