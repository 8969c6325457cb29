/**
 * Files that this version and earlier ones have stored, packed by the version of their run.json. The first
 * two have the same runs of one night, a history and a trend database; the first one has a sweep, too, and
 * the second one an upgrade. The third one has a single run, a history, a trend database, an upgrade, a
 * search and a cluster.yaml. run-3-features has the histories of runs with a load, with a pipeline, on
 * Kubernetes, and of a watch. run-3-objectives has two nights of a team with objectives, their trend
 * database, and the history of a run with a mirror. run-3-compose has a night of 0.2.0 with a service in
 * Compose, and its project file. run-3-service has the trend database of 0.2.0 for the built-in services.
 * run-4 has a run of a slow service that had been through an earlier failure. run-4-release is of 0.4.0:
 * a night, an upgrade, a search, a watch, the files of `init` and a trend database; trend-2.duckdb is the
 * second schema. run-4-observed has a history of each job with the observed state of the cluster.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { UsageError } from '../../src/base/errors.ts';
import { readClusterFile } from '../../src/drivers/attached/cluster-file.ts';
import { check } from '../../src/entry/commands/check.ts';
import { commands } from '../../src/entry/extensions.ts';
import { listServiceStatements } from '../../src/features/service/answer.ts';
import { expectGuarantee, type Service } from '../../src/features/service/run/experiment/service.ts';
import { runSchema } from '../../src/index.ts';
import { readSearch, writeSearch } from '../../src/jobs/explore/search-file.ts';
import { prepareSchema, withDatabase } from '../../src/jobs/trend/database.ts';
import { groupIntoSeries, readLabel, readPoints, readRuns } from '../../src/jobs/trend/series.ts';
import { readUpgradeRequest, writeUpgradeRequest } from '../../src/jobs/upgrade/model/upgrade-file.ts';
import { listFailed } from '../../src/judge/analysis/compare/new-damage.ts';
import { readBaseline } from '../../src/judge/analysis/gate/read-baseline.ts';
import { serializeRun } from '../../src/judge/formats/run-json.ts';
import type { Result } from '../../src/judge/formats/suite-json.ts';
import { listValues } from '../../src/judge/numbers/measures.ts';
import { listMetrics } from '../../src/judge/numbers/metrics.ts';
import { addTimeline, readResults, readRunFile } from '../../src/judge/storage/read-results.ts';
import { decide } from '../../src/judge/verdicts/decide-run.ts';
import { evaluate } from '../../src/judge/verdicts/evaluate.ts';
import { readChecksum, readOrigin } from '../../src/kafka/setup/origin.ts';
import { healthOutage } from '../../src/runner/experiment/expectation.ts';
import { readProjectFile } from '../../src/session/project/read-file.ts';
import { execute } from '../entry/commands/execute.ts';
import { terminalOf } from '../entry/commands/quiet-terminal.ts';
import { ingestAll } from '../jobs/trend/nights.ts';
import { unpack } from './unpack.ts';

const versions = ['run-1', 'run-2'] as const;
const allVersions = [...versions, 'run-3'] as const;
const root = mkdtempSync(join(tmpdir(), 'kafka-chaos-stored-'));

beforeAll(async () => {
  for (const version of [
    ...allVersions,
    'run-3-features',
    'run-3-objectives',
    'run-3-compose',
    'run-3-service',
    'run-4',
    'run-4-release',
    'run-4-observed',
  ])
    await unpack(version, root);
});
afterAll(() => rmSync(root, { recursive: true }));

const runs = [
  ['bandwidth-starved', 'failed'],
  ['kill-leader', 'passed'],
  ['safe-producers', 'inconclusive'],
  ['safe-producers', 'passed'],
  ['zk-all-down-new-clients', 'passed'],
];

const readNight = (version: string) =>
  readResults(join(root, version, 'night')).results.map(({ experiment, mode, outcome, run }) => ({
    experiment,
    mode,
    outcome,
    values: listValues(run!),
    verdicts: run!.verdicts.map(({ name, outcome }) => [name, outcome]),
    expectations: run!.expectations.map(({ bound, measured, outcome }) => [bound, measured, outcome]),
  }));

test('runs have the same outcomes and numbers in every version', () => {
  const [first, second] = versions.map(readNight);
  expect(first).toEqual(second);
  expect(first!.map(({ experiment, outcome }) => [experiment, outcome])).toEqual(runs);
});

test('the first sweeps measured the outage of writes', () => {
  const { sweep, results } = readResults(join(root, 'run-1/sweep'));
  expect(sweep!.measure).toBe('produce.longestMs');
  expect(results).toHaveLength(6);
});

test.each([
  ...allVersions.map((version) => `${version}/history`),
  ...['load', 'pipeline', 'pod', 'watch'].map((name) => `run-3-features/${name}`),
  ...['nights', 'mirror'].map((name) => `run-3-objectives/${name}`),
  'run-3-compose/night',
  ...['night', 'watch'].map((name) => `run-4-release/${name}`),
  ...['experiment', 'upgrade', 'watch'].map((name) => `run-4-observed/${name}`),
])('%s has a history that gives the numbers of its run.json', async (folder) => {
  const print = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const hasFailed = /(features|observed)\/watch$|mirror$/.test(folder);
  expect(await check({ dir: join(root, folder) }, terminalOf())).toBe(hasFailed ? 1 : 0);
  expect(print.mock.calls.join('')).toContain('run.json has the same numbers as the recomputed results');
  print.mockRestore();
});

test.each(['run-4-release/watch', 'run-4-observed/upgrade'])(
  'report prints the verdict of %s once',
  async (name) => {
    const { stdout } = await execute(['report', join(root, name), '--out', join(root, `${name}-report`)]);
    expect(stdout.match(/^ *(Go|No change)\b/gm)).toHaveLength(1);
  },
);

test('from run-3 on, reads are those of the probe, and the group has numbers of its own', () => {
  const getReads = (version: string) => {
    const { run } = readResults(join(root, version, 'night')).results.at(-1)!;
    return [run!.consume?.ok, run!.groups.kafkajs?.ok];
  };
  expect(getReads('run-2')).toEqual([undefined, expect.any(Number)]);
  expect(getReads('run-3')).toEqual([expect.any(Number), expect.any(Number)]);
});

describe.each(versions)('%s', (version) => {
  test('has a trend database with these runs and their values', async () => {
    const file = join(root, version, 'trend.duckdb');
    const points = await withDatabase(file, async (db) => {
      await prepareSchema(db, file);
      return await readPoints(db, await readRuns(db), 'newClients.longestMs');
    });
    expect(points.map(({ experiment, outcome }) => [experiment, outcome])).toEqual(runs);
    expect(points.map(({ value }) => value)).toEqual([null, null, null, null, 0]);
    expect(new Set(points.map(({ probeTimeoutMs }) => probeTimeoutMs))).toEqual(new Set([30_000]));
  });
});

test.each([
  ['run-3/trend.duckdb', 'run-3/night'],
  ['run-4-release/trend-2.duckdb', 'run-3/night'],
  ['run-4-release/trend.duckdb', 'run-4-release/night'],
])('%s has the run of %s', async (database, night) => {
  const file = join(root, database);
  const points = await withDatabase(file, async (db) => {
    await prepareSchema(db, file);
    return await readPoints(db, await readRuns(db), 'produce.longestMs');
  });
  const [{ experiment, run }] = readResults(join(root, night)).results as [Result];
  expect(points).toEqual([expect.objectContaining({ experiment, value: run!.produce!.longestMs })]);
});

test("a run keeps its verdict, although today's rules count the whole outage of a consumer", async () => {
  const { status, stdout } = await execute(['check', join(root, 'run-3-objectives/nights/night-2')]);
  expect(status).toBe(0);
  expect(stdout).toContain('java 30.7 s (23.1 s of it after writes had resumed)');
  expect(stdout).toMatch(/would be "failed"\s+java group waited .* measured 30.7 s, expected ≤ 25.0 s/);
});

test('nights with objectives are a baseline, and are in their trend database', async () => {
  const { results } = readBaseline(join(root, 'run-3-objectives/nights'));
  expect(results.at(-1)!.run!.objectives).toMatchObject({ maxOutageMs: 15_000, clients: ['java'] });
  const file = join(root, 'run-3-objectives/trend.duckdb');
  const points = await withDatabase(file, async (db) => {
    await prepareSchema(db, file);
    return await readPoints(db, await readRuns(db), 'groups.java.longestMs');
  });
  expect(points).toHaveLength(2);
  expect(points[1]!.value).toBe(results.at(-1)!.run!.groups.java!.longestMs);
});

test('a night with a service in Compose keeps its answer, and its project file its values', async () => {
  const { status, stdout } = await execute(['report', join(root, 'run-3-compose/night')]);
  expect(status).toBe(0);
  expect(stdout).toMatch(
    /✓ broker-crashes +9.7 s +9.9 s .*\s+✓ service-crashes +< 2 s +8.0 s +–\s+✓ store-is-away/,
  );
  const { entries } = readProjectFile(join(root, 'run-3-compose/kafka-chaos.yaml'), commands);
  const values = Object.fromEntries(entries.map(({ name, value }) => [name, value]));
  expect(values).toMatchObject({ service: 'worker', store: 'db', maxOutage: 30_000 });
});

test('a history and its run.json have the same present name for the guarantee of the service', async () => {
  const folder = join(root, 'run-3-features/pipeline');
  for (const { expectations } of [readRunFile(folder), await evaluate(join(folder, 'history.ndjson.gz'))]) {
    const { name } = expectations.find(({ measure }) => measure === 'service.violations')!;
    expect(name).toMatch(/^the service processes each input/);
  }
});

test('a series about the service continues under its present names', async () => {
  const readSeries = (file: string) =>
    withDatabase(file, async (db) => ({
      series: groupIntoSeries(await readPoints(db, await readRuns(db), 'service.duplicated')),
      label: await readLabel(db, 'service.lost'),
    }));
  const [migrated, fresh] = [join(root, 'run-3-service/trend.duckdb'), join(root, 'fresh.duckdb')];
  await withDatabase(migrated, (db) => prepareSchema(db, migrated));
  await ingestAll('results/reference/pipelines', fresh);
  const expected = await readSeries(fresh);
  expect(expected.series.map(({ experiment }) => experiment)).toContain('streams-service-dies-before-commit');
  expect(await readSeries(migrated)).toEqual(expected);
});

test('a night of 0.2.0 has the present names in its runs, timelines and histories', async () => {
  const night = join(root, 'run-3-compose/night');
  const crash = readResults(night).results.find(({ experiment }) => experiment === 'service-crashes')!;
  expect(addTimeline(night, crash).timeline!.service).toBeDefined();
  for (const run of [crash.run!, await evaluate(join(night, crash.folder, 'history.ndjson.gz'))]) {
    expect(run).toMatchObject({
      service: { lost: 0 },
      workload: { service: { composeService: 'worker' } },
      faults: [{ kind: 'kill-service' }],
    });
  }
});

test('a run/4 of a lasting service has the numbers that its history gives', async () => {
  const { service } = readRunFile(join(root, 'run-4'));
  expect(service).toMatchObject({ earlierFailures: ['service-crashes'], capacity: 3.3, lost: 0 });
  // It quotes errors that every broker failure causes. They stay in the file, but are no longer chosen.
  const { errors, ...numbers } = service!;
  expect(errors).toHaveLength(2);
  expect((await evaluate(join(root, 'run-4/history.ndjson.gz'))).service).toMatchObject(numbers);
});

test('programs find the service in a run.json of 0.2.0 and of this version', () => {
  const folder = join(root, 'run-3-compose/night/service-crashes/kraft-combined-3.9.2-1');
  const earlier = JSON.parse(readFileSync(join(folder, 'run.json'), 'utf8'));
  const present = JSON.parse(serializeRun(readRunFile(folder)));
  for (const run of [present, runSchema.parse(earlier), runSchema.parse(present)])
    expect(run).toMatchObject({
      service: earlier.pipeline,
      workload: { service: { composeService: earlier.workload.pipeline.service } },
    });
});

test('a trend database shows the present label of a metric', async () => {
  const file = join(root, 'run-3/trend.duckdb');
  const label = await withDatabase(file, async (db) => {
    await prepareSchema(db, file);
    await db.run("INSERT INTO labels VALUES ('service.lost', 'inputs lost by the pipeline')");
    await db.run('UPDATE kafka_chaos SET schema = 5');
    await prepareSchema(db, file);
    return await readLabel(db, 'service.lost');
  });
  expect(label).toBe('inputs lost by the service');
});

test('a known failure of the service is not new because an earlier version called it a pipeline', () => {
  const stored = JSON.parse(readFileSync(join(root, 'run-3-features/pipeline/run.json'), 'utf8'));
  const folder = mkdtempSync(join(root, 'failed-'));
  const fail = (name: string) => ({ name, bound: '= 0', measured: 1, outcome: 'failed' });
  const expectations = [
    'the pipeline processes each input at least once',
    'pipeline without output (your objective)',
    "the application's longest outage",
    'the pipeline of our shop recovers',
    'pipeline.restarts (your objective)',
  ].map(fail);
  const checklist = ['Pipeline: exactly once', 'Within the limit: application unavailable'].map((title) => ({
    title,
    passed: false,
    finding: '',
  }));
  const decision = { ...decide([]), checklist };
  writeFileSync(join(folder, 'run.json'), JSON.stringify({ ...stored, expectations, decision }));

  const run = readRunFile(folder);
  const labels = new Map(
    listMetrics({ ...run, serviceHealth: run.produce }).map((each) => [each.measure, each.label]),
  );
  expect(listFailed([run]).map(({ name }) => name)).toEqual([
    expectGuarantee({ expect: 'at-least-once', output: 'invoices' } as Service).name,
    `${labels.get('service.silenceMs')} (your limit)`,
    healthOutage.name,
    'the pipeline of our shop recovers',
    'service.restarts (your limit)',
    listServiceStatements({ ...run.service!, expect: 'exactly-once' }, {})[0]!.title,
    `Within the limit: ${labels.get('serviceHealth.longestMs')}`,
  ]);
});

test.each([
  ['run-2', {}, 'go'],
  ['run-2', { maxReadOutageMs: 5_000 }, 'no-go'],
  ['run-3', {}, 'no-go'],
  ['run-4-release', {}, 'go'],
])('%s has an upgrade that, with the limits %j, is still a %s', (version, limits, verdict) => {
  const folder = join(root, version, 'upgrade');
  writeUpgradeRequest(folder, { ...readUpgradeRequest(folder)!, ...limits });
  expect(readResults(folder).results[0]!.run!.decision!.verdict).toBe(verdict);
});

const request = '{"mode":"kraft","client":"kafkajs","kafka":"4.4.0"}';

test('a search can be continued', () => {
  const { runs, spentMs } = readSearch(join(root, 'run-3/search'), request);
  expect(runs).toHaveLength(1);
  expect(spentMs).toBeCloseTo(106_876.3);
});

test('a search of 0.4.0 can be continued', () => {
  const { runs } = readSearch(join(root, 'run-4-release/search'), '{"mode":"kraft","kafka":"4.4.0"}');
  expect(runs).toMatchObject([{ judgement: 'intact' }]);
});

test('the files that init of 0.4.0 wrote keep their values and their origin', () => {
  const project = join(root, 'run-4-release/project');
  const { entries } = readProjectFile(join(project, 'kafka-chaos.yaml'), commands);
  const values = Object.fromEntries(entries.map(({ name, value }) => [name, value]));
  expect(values).toMatchObject({ maxOutage: 15_000, maxPlannedOutage: 5_000 });
  const checksum = readChecksum(join(project, 'kafka-chaos/server.properties'));
  expect(readOrigin(join(project, 'kafka-chaos'))).toMatchObject({
    copies: { 'server.properties': { checksum } },
    cluster: { version: '4.4', voters: 3 },
  });
});

test('a continued search knows its finding about the service by the present name', () => {
  const search = readSearch(join(root, 'run-3/search'), request);
  const folder = mkdtempSync(join(root, 'search-'));
  const createFinding = (name: string, measure: string) => ({
    guarantee: name,
    client: { name, measure },
    what: '',
    faults: search.runs[0]!.faults,
    tried: {},
    repeats: [],
  });
  writeSearch(folder, {
    ...search,
    findings: [createFinding('your application can answer again', 'app.longestMs')],
  });
  expect(readSearch(folder, request).findings).toEqual([
    createFinding('your service can answer again', 'serviceHealth.longestMs'),
  ]);
});

test('a search that was started with --app can be continued', () => {
  const search = readSearch(join(root, 'run-3/search'), request);
  const folder = mkdtempSync(join(root, 'search-'));
  writeSearch(folder, { ...search, request: '{"app":"app","appHealth":"http://shop.invalid"}' });
  const present = '{"serviceCommand":"app","serviceHealth":"http://shop.invalid"}';
  expect(readSearch(folder, present).runs).toEqual(search.runs);
});

test('a cluster.yaml still names the nodes', () => {
  const { mode, nodes } = readClusterFile(join(root, 'run-3/cluster.yaml'));
  expect(mode).toBe('kraft');
  const containers = nodes.map(({ name, container }) => `${name} ${container}`);
  expect(containers).toEqual([
    ...[1, 2, 3].map((id) => `broker-${id} depot-broker${id}-1`),
    ...[1, 2, 3].map((id) => `controller-1${id} depot-controller${id}-1`),
  ]);
});

describe('a file of a newer version is called newer:', () => {
  test.each([
    ['run-2/history', 'run.json', 'kafka-chaos/run/99', readResults],
    ['run-1/night', 'suite.json', 'kafka-chaos/suite/99', readResults],
    ['run-2/upgrade', 'upgrade.json', 'kafka-chaos/upgrade/99', readUpgradeRequest],
    ['run-3/search', 'search.json', 'kafka-chaos/search/99', (folder: string) => readSearch(folder, request)],
  ])('%s/%s', (folder, name, schema, read) => {
    const path = join(root, folder, name);
    const text = readFileSync(path, 'utf8');
    expect(read(join(root, folder))).toBeDefined();
    writeFileSync(path, JSON.stringify({ ...JSON.parse(text), schema }));
    const newer = `${path} was written by a newer version of kafka-chaos; update kafka-chaos to read it`;
    expect(() => read(join(root, folder))).toThrow(new UsageError(newer));
    writeFileSync(path, text);
  });
});

test('a truncated upgrade.json is wrong usage, and no defect', () => {
  const folder = join(root, 'run-2/upgrade');
  const path = join(folder, 'upgrade.json');
  writeFileSync(path, readFileSync(path, 'utf8').slice(0, 100));
  expect(() => readUpgradeRequest(folder)).toThrow(UsageError);
});
