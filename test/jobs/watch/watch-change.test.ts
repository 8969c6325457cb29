import '../../runner/staged-run.ts';
import { appendFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { startService } from '../../../src/features/service/run/service.ts';
import { deleteResources } from '../../../src/jobs/watch/delete-resources.ts';
import { compareDescriptions } from '../../../src/jobs/watch/differences.ts';
import { rememberHealth } from '../../../src/jobs/watch/health.ts';
import { collectEvidence } from '../../../src/jobs/watch/observers/index.ts';
import { createSpreadTopic } from '../../../src/jobs/watch/placement.ts';
import type { WatchPlan } from '../../../src/jobs/watch/plan.ts';
import { openWatchJournal } from '../../../src/jobs/watch/running-watches.ts';
import { type Changer, watchChange } from '../../../src/jobs/watch/watch-change.ts';
import { surveyCluster } from '../../../src/kafka/requests/describe-cluster.ts';
import { readAll } from '../../../src/kafka/requests/final-reader.ts';
import { rawProducer } from '../../../src/kafka/requests/raw-producer.ts';
import type { ClusterDescription } from '../../../src/model/cluster/description.ts';
import type { Driver } from '../../../src/model/cluster/driver.ts';
import { runExperiment } from '../../../src/runner/run.ts';
import { openSession, type Session } from '../../../src/session/session.ts';
import { everybody, fail, passTime, stageRun } from '../../runner/staged-run.ts';
import '../../with-extensions.ts';

vi.mock('../../../src/kafka/requests/describe-cluster.ts');
vi.mock('../../../src/session/session.ts', () => ({ openSession: vi.fn() }));
vi.mock('../../../src/jobs/watch/comparable.ts', () => ({
  keepComparable: (before: ClusterDescription, after: ClusterDescription) => ({
    before,
    after,
    unsupported: [],
  }),
}));
vi.mock('../../../src/jobs/watch/delete-resources.ts');
vi.mock('../../../src/jobs/watch/differences.ts');
vi.mock('../../../src/jobs/watch/observers/index.ts');
vi.mock('../../../src/jobs/watch/expired-offsets.ts');
vi.mock('../../../src/jobs/watch/health.ts');
vi.mock('../../../src/jobs/watch/running-watches.ts');
vi.mock('../../../src/jobs/watch/placement.ts');
vi.mock('../../../src/jobs/watch/vacate-brokers.ts');

const firstOffsets = new Map([[0, 7]]);

function stageWatch(input: Parameters<typeof stageRun>[0] = {}, release = '3.9') {
  const stage = stageRun({ method: [], warmUpAtMostMs: 3_000, ...input });
  const { step, open, reporter, interruption, cluster } = stage;
  const { folder, experiment } = stage.plan;
  const problems: string[] = [];
  const noticed: string[] = [];
  vi.mocked(openSession).mockImplementation(async () => {
    const run: Session['run'] = async ([planned], driver, { change } = {}) =>
      (await runExperiment(
        driver as Driver,
        { ...planned!, seed: 1, folder, change },
        reporter,
        interruption.signal,
      )) as never;
    return { folder, run, [Symbol.asyncDispose]: open('session') } as unknown as Session;
  });
  vi.mocked(openWatchJournal).mockImplementation(() => ({ close: open('list of traces') }) as never);
  vi.mocked(createSpreadTopic).mockImplementation(() => step('create the topic of the watch'));
  vi.mocked(deleteResources).mockImplementation(() => step('delete the topic'));
  vi.mocked(rememberHealth).mockResolvedValue({ degradedBefore: 0, findProblems: async () => [...problems] });
  vi.mocked(surveyCluster).mockImplementation(() =>
    step('survey the cluster').then(() => ({}) as ClusterDescription),
  );
  vi.mocked(compareDescriptions).mockReturnValue({ kind: 'note', what: 'nothing differs' } as never);
  vi.mocked(collectEvidence).mockImplementation(async () => ({
    [Symbol.asyncDispose]: (await stage.start('witness')).stop,
    noticeInterval() {},
    notice: ({ kind }) => void noticed.push(kind),
    conclude: (isHealthy) => step(`conclude: ${isHealthy ? 'healthy' : 'unhealthy'}`),
  }));
  const plan = {
    cluster: { id: 'ABC', topology: cluster.topology, release, access: cluster.access, brokers: [] },
    topic: { name: 'watched', isNew: true, firstOffsets },
    ...{ group: 'group', groups: ['group'], experiment, allowed: [] },
  } as unknown as WatchPlan;
  const cutShort = new AbortController();
  const changer: Changer = {
    command: './upgrade.sh',
    cutShort: cutShort.signal,
    async act({ marksFile }) {
      await step('make the change');
      appendFileSync(marksFile, 'half done\n');
      await sleep(1_000);
      return { by: 'itself', exitStatus: 0 };
    },
  };
  const surroundings = { say: reporter.say, signal: interruption.signal, begin: vi.fn() };
  const watch = () => passTime(watchChange(plan, { maxOutageMs: 10_000 }, changer, surroundings));
  const expectCleanedUp = () => {
    expect(stage.running).toEqual([]);
    expect(stage.trace).toContain('delete the topic');
    expect(existsSync(join(folder, 'marks.txt'))).toBe(false);
  };
  return { ...stage, problems, noticed, cutShort, watch, expectCleanedUp };
}

test('knows the cluster before the change, and compares it when the probe has stopped', async () => {
  const stage = stageWatch();
  await stage.watch();
  expect(stage.trace.filter((line) => !/^progress|admin$|other clusters/.test(line))).toEqual([
    ...[
      'create the topic of the watch',
      'survey the cluster',
      'find the coordinator',
      'read min.insync.replicas',
    ],
    ...['start observers', 'start witness'],
    ...['phase: warm-up', 'find the coordinator', 'start consumer', 'start probe', 'start reader'],
    ...['begin the history', 'phase: steady'],
    ...['phase: fault', 'change-began', 'make the change', 'mark', 'change-ended'],
    ...['healed', 'phase: recovery', 'conclude: healthy'],
    ...['phase: catch-up', 'stop probe', 'stop reader', 'survey the cluster', 'note: nothing differs'],
    ...[
      'find the end offsets',
      'phase: final-read',
      'stop consumer',
      'read the leaders',
      'read the replicas',
    ],
    ...['budget', 'phase: end', 'finish the history', 'stop witness', 'stop observers', 'stop journal'],
    ...['delete the topic', 'stop list of traces', 'stop session'],
  ]);
  expect(stage.noticed).toEqual(expect.arrayContaining(['produce', 'change-began', 'change-ended']));
  stage.expectCleanedUp();
});

test('is gentle, reads only its own records, and creates no topics for a service', async () => {
  const stage = stageWatch({ workload: { service: everybody.service } });
  await stage.watch();
  expect(vi.mocked(rawProducer).mock.lastCall).toMatchObject([{ topic: 'watched', isGentle: true }]);
  expect(vi.mocked(readAll).mock.lastCall![4]).toEqual({ firstOffsets });
  expect(vi.mocked(startService).mock.lastCall![0].shape).toBeUndefined();
});

test('does not begin the change if no write succeeds, and names the error', async () => {
  const stage = stageWatch();
  stage.state.silent.add('probe');
  await expect(stage.watch()).rejects.toThrow(/no write .* succeeded .*NOT_LEADER_OR_FOLLOWER/);
  expect(stage.trace).not.toContain('make the change');
  stage.expectCleanedUp();
});

test.each([
  ['reads the records if it can write', true],
  ['does not read the records if it cannot write', false],
])('with a broker that stays down, it %s', async (_, isWritable) => {
  const stage = stageWatch();
  stage.at('make the change', () => {
    stage.problems.push('broker-3 has not come back');
    if (!isWritable) stage.state.silent.add('probe');
  });
  // When the probe has stopped, its last write is too old to tell.
  stage.at('stop probe', () => sleep(1_000));
  await stage.watch();
  expect(stage.trace).toContain('conclude: unhealthy');
  expect(stage.trace.includes('read the leaders')).toBe(isWritable);
});

test('notices a broker that fails after the cluster was healthy', async () => {
  const stage = stageWatch();
  stage.at('conclude: healthy', () => stage.problems.push('broker-3 has not come back'));
  await stage.watch();
  expect(stage.trace).toContainEqual(expect.stringMatching(/^trouble: .* no longer healthy/));
});

test.each(['make the change', 'conclude: healthy', 'read the leaders'])(
  'keeps its results after an error at "%s", because a change cannot be repeated',
  async (line) => {
    const stage = stageWatch();
    stage.at(line, fail);
    await stage.watch();
    expect(stage.trace).toContain('trouble: broken on purpose');
    stage.expectCleanedUp();
  },
);

test('reports that the second survey could not be taken', async () => {
  const stage = stageWatch();
  stage.at('phase: catch-up', () => stage.at('survey the cluster', fail));
  await stage.watch();
  expect(stage.trace).toContainEqual(expect.stringMatching(/^trouble: the cluster could not be compared/));
  expect(stage.trace).toContain('read the leaders');
});

test('has results if it is cut short', async () => {
  const stage = stageWatch();
  stage.at('change-ended', () => stage.cutShort.abort(new Error('stopped by the user')));
  await stage.watch();
  expect(stage.trace).toContain('trouble: stopped by the user');
  stage.expectCleanedUp();
});

test.each(['survey the cluster', 'start witness', 'phase: steady', 'make the change', 'phase: recovery'])(
  'has no results after an interruption at "%s"',
  async (line) => {
    const stage = stageWatch();
    stage.at(line, () => stage.interruption.abort());
    await expect(stage.watch()).rejects.toMatchObject({ name: 'AbortError' });
    stage.expectCleanedUp();
  },
);

test('reports that this machine was asleep during the change', async () => {
  const stage = stageWatch();
  stage.at('make the change', () => vi.setSystemTime(Date.now() + 60_000));
  await stage.watch();
  expect(stage.trace).toContainEqual(expect.stringMatching(/^trouble: this machine was asleep/));
});

test('stores no mode of Kafka for another service', async () => {
  expect(await stageWatch({}, 'unknown').watch()).toMatchObject({ mode: 'unknown' });
});
