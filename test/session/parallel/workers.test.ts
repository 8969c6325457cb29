import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { EnvironmentError, Interruption, UsageError } from '../../../src/base/errors.ts';
import { isOwnerDead } from '../../../src/base/process-owner.ts';
import { rememberSecret } from '../../../src/base/secrets/known-secrets.ts';
import { removeLeftovers } from '../../../src/drivers/docker/environment.ts';
import type { TakeTurn } from '../../../src/model/cluster/turn.ts';
import type { Executor } from '../../../src/runner/suite/run-suite.ts';
import { prepareWorkers } from '../../../src/session/parallel/workers.ts';

vi.mock('../../../src/drivers/docker/engine/engine.ts', () => ({ connectEngine: vi.fn() }));
vi.mock('../../../src/drivers/docker/environment.ts', () => ({ removeLeftovers: vi.fn() }));

const program = join(import.meta.dirname, 'scripted-worker.ts');
function prepareSuite() {
  const open = prepareWorkers({} as never, () => {}, program);
  return (takeTurn: TakeTurn = async () => {}) => open(takeTurn);
}
const openExecutor = prepareSuite();

let folder: string;
beforeEach(() => {
  vi.clearAllMocks();
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-workers-'));
  return () => rmSync(folder, { recursive: true });
});

function start(executor: Executor, name: string, shows = '', ownFolder = folder) {
  const interruption = new AbortController();
  const { promise, resolve: progress } = Promise.withResolvers<string>();
  const [say, revised] = [vi.fn(), vi.fn()];
  const plan = { experiment: { name, shows }, folder: ownFolder };
  const run: unknown = executor.run(plan as never, { say, progress, revised } as never, interruption.signal);
  const ended = run as Promise<{ owner: string; isSibling: boolean }>;
  return { ended, pid: promise.then(Number), say, revised, interruption };
}

test('a run goes on while another one blocks its event loop', async () => {
  await using first = openExecutor();
  await using second = openExecutor();
  const blocked = start(first, 'block');
  await blocked.pid;
  const { owner } = await start(second, 'unblock').ended;
  expect((await blocked.ended).owner).not.toBe(owner);
});

test('a worker stays for the next run, and ends with its executor', async () => {
  const executor = openExecutor();
  const { owner } = await start(executor, 'pass').ended;
  expect(await start(executor, 'pass').ended).toMatchObject({ owner });
  expect(isOwnerDead(owner)).toBe(false);
  await executor[Symbol.asyncDispose]();
  expect(isOwnerDead(owner)).toBe(true);
  expect(removeLeftovers).not.toHaveBeenCalled();
});

test('a revision reaches its run after later runs, even while the worker cleans up', async () => {
  const executor = openExecutor();
  const first = start(executor, 'revise', 'first', join(folder, 'first'));
  await first.ended;
  const second = start(executor, 'pass');
  await second.ended;
  await executor[Symbol.asyncDispose]();
  expect(first.revised.mock.calls).toEqual([[{ experiment: 'first' }]]);
  expect(second.revised).not.toHaveBeenCalled();
});

test('an interruption ends the wait of a worker after its last run', async () => {
  const executor = openExecutor();
  const { ended, interruption } = start(executor, 'linger');
  const { owner } = await ended;
  const stopping = executor[Symbol.asyncDispose]();
  interruption.abort();
  await stopping;
  expect(isOwnerDead(owner)).toBe(true);
});

test('only the workers of the same suite are siblings', async () => {
  await using first = openExecutor();
  await using second = openExecutor();
  await using stranger = prepareSuite()();
  const { owner } = await start(first, 'pass').ended;
  expect(await start(second, 'pass', owner).ended).toMatchObject({ isSibling: true });
  expect(await start(stranger, 'pass', owner).ended).toMatchObject({ isSibling: false });
});

test('a worker masks the secrets that only the command has read', async () => {
  rememberSecret('planted-4711-value');
  await using executor = openExecutor();
  const { ended, say } = start(executor, 'say', 'got planted-4711-value');
  await ended;
  expect(say.mock.calls).toEqual([['got ***']]);
  const refused = start(executor, 'refuse', 'got planted-4711-value').ended;
  await expect(refused).rejects.toThrow(UsageError);
  await expect(refused).rejects.toThrow('got ***');
});

type Started = ReturnType<typeof start>;
test.each<[string, (run: Started) => unknown]>([
  ['while its worker starts', ({ interruption }) => interruption.abort()],
  ['by the command', ({ pid, interruption }) => pid.then(() => interruption.abort())],
  ['by Ctrl-C', async ({ pid }) => process.kill(await pid, 'SIGINT')],
])('a run that is interrupted %s cleans up', async (_, interrupt) => {
  await using executor = openExecutor();
  const run = start(executor, 'wait');
  await interrupt(run);
  await expect(run.ended).rejects.toThrow(Interruption);
  expect(readdirSync(folder)).toEqual(['cleaned']);
});

test('a run cleans up after an uncaught error', async () => {
  await using executor = openExecutor();
  await expect(start(executor, 'crash').ended).rejects.toThrow('thrown outside of the run');
  expect(readdirSync(folder)).toEqual(['cleaned']);
});

test('the cluster of a killed worker is removed, and the next run gets a new worker', async () => {
  await using executor = openExecutor();
  const { pid, ended } = start(executor, 'wait');
  process.kill(await pid, 'SIGKILL');
  await expect(ended).rejects.toThrow(EnvironmentError);
  await expect(ended).rejects.toThrow('the process of this run was killed by SIGKILL');
  expect(removeLeftovers).toHaveBeenCalledOnce();
  await expect(start(executor, 'pass').ended).resolves.toHaveProperty('owner');
});

test('after a kill -9 of the command, its workers clean up and end, even one that is starting', async () => {
  const script = `
    import { prepareWorkers } from '${new URL('../../../src/session/parallel/workers.ts', import.meta.url)}';
    process.execArgv = [];
    const [, program, folder] = process.argv;
    const open = prepareWorkers({}, console.log, program);
    const plan = { experiment: { name: 'wait' }, folder };
    const run = (progress) => open().run(plan, { progress }, new AbortController().signal);
    run(() => {
      run();
      process.kill(process.pid, 'SIGKILL');
    });`;
  const command = spawn(process.execPath, ['--input-type=module', '-e', script, program, folder]);
  // The workers keep the output open for as long as they run.
  expect(await once(command, 'close')).toEqual([null, 'SIGKILL']);
  expect(readdirSync(folder)).toEqual(['cleaned']);
});
