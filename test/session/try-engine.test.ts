import { beforeEach, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../src/base/errors.ts';
import { prepareEnvironment } from '../../src/drivers/docker/environment.ts';
import type { Cluster } from '../../src/model/cluster/cluster.ts';
import { wantCluster } from '../../src/model/cluster/wanted-cluster.ts';
import { loadExperiment } from '../../src/runner/experiment/load.ts';
import { plan } from '../../src/runner/suite/plan.ts';
import { checkRuns } from '../../src/session/check-runs.ts';
import { planForEngine } from '../../src/session/try-engine.ts';

const engine = vi.hoisted(() => ({
  /** Results are remembered for each engine. */
  port: 0,
  hasImage: true,
  canLimitCpus: true,
  questions: 0,
  refusals: {} as Record<string, string>,
  failure: undefined as Error | { status: number; lines: string[] } | undefined,
  commands: [] as string[],
}));

vi.mock('../../src/drivers/docker/engine/engine.ts', () => ({
  async reachEngine() {
    engine.questions++;
    const info = async () => ({ CpuCfsQuota: engine.canLimitCpus, MemoryLimit: true });
    return { docker: { modem: { port: engine.port }, info } };
  },
}));
vi.mock('../../src/drivers/docker/environment.ts', () => ({ prepareEnvironment: vi.fn() }));
vi.mock('../../src/drivers/docker/images/toxiproxy-image.ts', () => ({
  toxiproxyReference: 'helper',
  hasToxiproxyImage: async () => engine.hasImage,
}));
vi.mock('../../src/drivers/docker/run-once.ts', () => ({
  async runOnce(_: unknown, { command }: { command: string[] }, use: (ended: object) => unknown) {
    engine.commands.push(command.join(' '));
    if (engine.failure instanceof Error) throw engine.failure;
    const errors = Object.fromEntries(command.slice(2).map((rule) => [rule, engine.refusals[rule] ?? '']));
    return use(engine.failure ?? { status: 0, lines: [JSON.stringify(errors)] });
  },
}));

beforeEach(() => {
  Object.assign(engine, {
    port: engine.port + 1,
    hasImage: true,
    canLimitCpus: true,
    questions: 0,
    refusals: {},
    failure: undefined,
    commands: [],
  });
  vi.mocked(prepareEnvironment).mockClear();
});

const cluster = wantCluster(['kraft'], {}, {});
const surroundings = { say() {}, signal: new AbortController().signal };
const load = (names: string[]) => Promise.all(names.map((name) => loadExperiment(name)));
const withoutNumgen = "the engine's kernel lacks the module nft_numgen, which drops packets at random";

/** Plans and checks a suite, as `run` does. */
async function planSuite(names: string[], { dryRun = false, wanted = cluster } = {}) {
  const skipped: Record<string, string> = {};
  const onSkip = (name: string, reason: string) => Object.assign(skipped, { [name]: reason });
  const where = { ...surroundings, dryRun };
  const planned = await planForEngine(await load(names), wanted, { skipUnfit: true, onSkip }, where);
  return { skipped, warnings: (await checkRuns(planned, wanted, where)).warnings };
}

test('without numgen, a suite skips a partial loss and keeps a complete one, after one trial', async () => {
  engine.refusals = { 'input lose=50': 'ENOENT' };
  const { skipped } = await planSuite(['lossy-leader', 'isolated-leader', 'kill-leader']);
  expect(skipped).toEqual({ 'lossy-leader': withoutNumgen });
  expect(engine.commands).toEqual(['/host try-rules input lose=100 input lose=50']);
});

test('an experiment that was named is refused with the same sentence', async () => {
  engine.refusals = { 'input lose=50': 'ENOENT' };
  await expect(checkRuns(plan(await load(['lossy-leader']), cluster), cluster, surroundings)).rejects.toThrow(
    `lossy-leader cannot run on this cluster: ${withoutNumgen}`,
  );
});

test('the engine is asked for its limits only if a run depends on them', async () => {
  engine.canLimitCpus = false;
  await planSuite(['kill-leader']);
  expect(engine.questions).toBe(0);
  expect((await planSuite(['starved-leader', 'kill-leader'])).skipped).toEqual({
    'starved-leader': expect.stringContaining('cannot limit CPUs'),
  });
  await expect(
    checkRuns(plan(await load(['starved-leader']), cluster), cluster, surroundings),
  ).rejects.toThrow('cannot limit CPUs');
});

test('only slow lookups need the queue of the kernel', async () => {
  engine.refusals = { 'dns delay=1': 'EINVAL' };
  const { skipped } = await planSuite(['dns-slow-at-start', 'dns-fails-at-start']);
  expect(skipped).toEqual({ 'dns-slow-at-start': expect.stringContaining('nfnetlink_queue') });
});

test('a network partition needs nftables only in attached containers', async () => {
  engine.refusals = { 'input lose=100': 'EPROTONOSUPPORT' };
  const names = ['partition-leader-from-followers', 'kill-leader'];
  expect((await planSuite(names)).skipped).toEqual({});
  expect(engine.commands).toEqual([]);
  const wanted = { ...cluster, running: { engine: {} } as Cluster };
  expect((await planSuite(names, { wanted })).skipped).toEqual({
    'partition-leader-from-followers': "the engine's kernel lacks nftables, or is older than Linux 5.12",
  });
});

test.each([
  ['lossy-leader', new Error('socket hang up')],
  ['lossy-leader', { status: 137, lines: [] }],
  ['slow-disk-leader', new Error('socket hang up')],
  ['slow-disk-leader', { status: 1, lines: ['could not mount the file system: cannot allocate memory'] }],
])('a trial for %s that fails with %j skips nothing, and is repeated', async (name, failure) => {
  engine.failure = failure;
  await expect(planSuite([name, 'kill-leader'])).rejects.toThrow(EnvironmentError);
  engine.failure = undefined;
  expect((await planSuite([name])).skipped).toEqual({});
});

test.each([
  ['no such device', 'the engine has no /dev/fuse'],
  ['operation not permitted', 'the engine does not allow containers to mount FUSE'],
])('a suite skips slow disks if the mount fails with "%s"', async (error, reason) => {
  engine.failure = { status: 1, lines: [`could not mount the file system: ${error}`] };
  expect((await planSuite(['slow-disk-leader', 'kill-leader'])).skipped).toEqual({
    'slow-disk-leader': `${reason}, which slow and failing disks need`,
  });
});

test('a dry run builds no image for a trial, and says so', async () => {
  engine.hasImage = false;
  expect((await planSuite(['kill-leader'], { dryRun: true })).warnings).toEqual([]);
  const { warnings } = await planSuite(['lossy-leader'], { dryRun: true });
  expect(warnings).toEqual([expect.stringMatching(/^not checked: whether the engine supports/)]);
  expect(prepareEnvironment).not.toHaveBeenCalled();
  expect(engine.commands).toEqual([]);
});
