/** Up to 0.2.0, the service was called `pipeline` and `app`. The compiler checks the earlier types here. */

import { expect, expectTypeOf, test } from 'vitest';
import { translate } from '../../src/base/compatibility/formats.ts';
import { commands } from '../../src/entry/extensions.ts';
import { operateCluster } from '../../src/entry/library/cluster.ts';
import { readFault } from '../../src/entry/library/inject.ts';
import type * as library from '../../src/index.ts';
import { defineEssential, defineStudy, measureHistory } from '../../src/index.ts';
import { readFaultIn } from '../../src/jobs/upgrade/rehearsal/fault-in.ts';
import { readMeasure } from '../../src/judge/analysis/trend/series.ts';
import { parseExperiment } from '../../src/runner/experiment/experiment.ts';
import { readProjectFile } from '../../src/session/project/read-file.ts';
import { execute } from '../entry/commands/execute.ts';
import { operation } from '../model/history/literals.ts';
import { enterProject } from '../session/project/in-project.ts';

const health = 'http://shop.invalid/';

test.each([
  [
    `run kill-leader --dry-run --seed 1 --app=./shop --app-health ${health}`,
    `run kill-leader --dry-run --seed 1 --service-command=./shop --service-health ${health}`,
  ],
  [
    'run app-crashes --dry-run --seed 1 --pipeline streams',
    'run service-instance-crashes --dry-run --seed 1 --built-in-service streams',
  ],
  ['run --suite pipelines --dry-run --seed 1', 'run --suite service-guarantees --dry-run --seed 1'],
  ['list experiments applications', 'list experiments service-operations'],
  ['list pipelines', 'list services'],
  ['list kill-app', 'list kill-service'],
])('"%s" answers with the present names', async (earlier, present) => {
  const answer = await execute(earlier.split(' '));
  answer.stdout = answer.stdout.replace(/^\S+ is now called \S+\n\n/, '');
  expect(answer).toEqual({ ...(await execute(present.split(' '))), status: 0 });
  expect(answer.stdout).not.toMatch(/pipeline|\bapp\b/);
});

test('--fault-in has its earlier target', () => {
  const { steps } = readFaultIn('brokers=kill:pipeline-coordinator', ['brokers'], () => 1);
  expect(steps[0]).toMatchObject({ target: 'service-coordinator' });
});

test('a project file has its earlier keys, limits and experiments', () => {
  enterProject({
    'kafka-chaos.yaml': `app: ./shop
app-health: ${health}
suite: applications
upgrade: { pipeline: streams }
limits: { app.longestMs: 5s }
accept: { app-freezes: { why: known, limits: { pipeline.duplicated: 9 } } }`,
  });
  expect(readProjectFile('kafka-chaos.yaml', commands)).toMatchObject({
    entries: [
      { name: 'serviceCommand', value: './shop' },
      { name: 'serviceHealth', value: health },
      { name: 'suite', value: 'service-operations' },
      { name: 'builtInService', value: 'streams', section: 'upgrade' },
    ],
    limits: { 'serviceHealth.longestMs': 5_000 },
    accept: { 'service-freezes': { limits: { 'service.duplicated': 9 } } },
  });
});

test("an experiment has its earlier names, and the user's own names stay", () => {
  const own = { compose: 'compose.yaml', input: 'pipeline', output: 'app' };
  const earlier = defineEssential({
    name: 'app-freezes',
    shows: 'A copy of a built-in experiment continues its series.',
    suites: ['pipelines'],
    workload: { pipeline: { ...own, service: 'app' }, app: { health }, clientSettings: { app: 'pipeline' } },
    method: [
      { do: 'inject', fault: 'pause-app', with: { instance: 1 } },
      { do: 'heal', only: 'pause-app' },
      { do: 'inject', fault: 'partition', target: { isolate: 'pipeline-coordinator', clients: true } },
      { do: 'inject', fault: 'request', with: { api: 'Produce', do: 'lose-request', client: 'pipeline' } },
    ],
    expectations: [{ name: 'x', measure: 'pipeline.lost', equals: 0 }],
  });
  expect(parseExperiment(earlier, 'earlier.ts')).toMatchObject({
    name: 'service-freezes',
    suites: ['service-guarantees'],
    workload: {
      service: { ...own, composeService: 'app' },
      serviceHealth: { health },
      clientSettings: { app: 'pipeline' },
    },
    method: [
      { fault: 'pause-service' },
      { only: 'pause-service' },
      { target: { isolate: 'service-coordinator' } },
      { with: { client: 'service' } },
    ],
    expectations: expect.arrayContaining([expect.objectContaining({ measure: 'service.lost' })]),
  });
});

test('metrics have their earlier names, and a client program may be called app', () => {
  const study = defineStudy({
    name: 'x',
    shows: 'x',
    mode: 'zk',
    set: [],
    speed: [],
    measure: 'app.longestMs',
  });
  expect(readMeasure(study.measure!)).toBe('serviceHealth.longestMs');
  expect(readMeasure('groups.app.longestMs')).toBe('groups.app.longestMs');
});

test('a stored suite or baseline has the present names of its experiments', () => {
  const createSuite = (suite: string, experiment: string) => ({
    what: `suite ${suite}`,
    accepted: [experiment],
    ...Object.fromEntries(['planned', 'runs', 'excluded'].map((list) => [list, [{ experiment }]])),
  });
  expect(
    translate({ schema: 'kafka-chaos/suite/4', ...createSuite('pipelines', 'app-freezes') }),
  ).toMatchObject(createSuite('service-guarantees', 'service-freezes'));
});

test('the library has its earlier method, faults and types', () => {
  const access = { bootstrapServers: ['kafka.invalid:9092'] };
  const cluster = operateCluster({ topology: { nodes: [] }, access, clientAccess: access } as never, {
    seed: 1,
  });
  // The fixture of vitest copies the cluster.
  expect({ ...cluster }.pipeline).toBe(cluster.service);
  const fault: Parameters<library.PipelineTest['inject']>[0] = 'kill-app';
  expect(readFault(fault, 'cluster').use.fault).toBe('kill-service');
  expect(readFault('kill', 'pipeline-coordinator' satisfies library.NamedNodes).use.target).toBe(
    'service-coordinator',
  );
  expectTypeOf<[library.PipelineResult, library.PipelineTestOptions, library.PipelineRecord]>().toEqualTypeOf<
    [library.ServiceResult, library.ServiceTestOptions, library.ServiceRecord]
  >();
  expectTypeOf<library.ChangeResult['run']['pipeline']>().toEqualTypeOf<library.Run['service']>();
  expectTypeOf<library.ExperimentResult['run']>().toEqualTypeOf<library.Run | undefined>();
});

test('measureHistory has its earlier option and fields', async () => {
  const calls = [1_500, 2_500].map((atMs) => operation(atMs, atMs + 20, { kind: 'call' }));
  const { app, pipeline } = await measureHistory(calls, { intervalMs: 20, appEveryMs: 1_000 });
  expect([app?.ok, pipeline]).toEqual([2, null]);
});
