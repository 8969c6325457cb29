/** Kubernetes restarts what a fault has killed. These tests play its part by changing the status of a pod. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { topologyOf } from '../../../../src/drivers/attached/cluster-file.ts';
import type { ContainerStatus } from '../../../../src/drivers/attached/kubernetes/pod.ts';
import { controlPodProcesses } from '../../../../src/drivers/attached/kubernetes/pod-processes.ts';
import { findFault } from '../../../../src/faults/index.ts';
import { NotRunningError, type ProcessChange } from '../../../../src/model/cluster/abilities/processes.ts';
import { getSteadyMs } from '../../../../src/model/cluster/steady-time.ts';
import { combinedFile } from '../../../entry/commands/combined-file.ts';
import { createPod } from './pods.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const topology = topologyOf(combinedFile(2, () => ({})));
const node = topology.nodes[0]!;
const killed = { terminated: { exitCode: 137, startedAt: 'first', finishedAt: 'end' } };
const restarted = { state: { running: { startedAt: 'second' } }, lastState: killed };

function setUp(helpers: string[]) {
  const pod = createPod('shop-0');
  const [remarks, changes, removedUids] = [[] as string[], [] as ProcessChange[], new Set<string>()];
  const failures: string[] = [];
  const held = new Set<readonly string[]>();
  const exit = Promise.withResolvers<string>();
  let notify = () => {};
  const context = {
    kubectl: { execute: () => ({ readFirstLine: async () => '7', ended: exit.promise }) },
    pods: { get: () => pod, onChange: (listener: () => void) => (notify = listener) },
    places: new Map([[node.name, { name: 'shop-0', container: 'kafka' }]]),
    limits: { helpers, firstProcesses: new Set() },
    topology,
    removedUids,
    fail: (what: string) => failures.push(what),
    remark: (what: string) => remarks.push(what),
  };
  const holdRules = async (_: string, rules: string[]) => {
    held.add(rules);
    return { release: async () => held.delete(rules) };
  };
  const processes = controlPodProcesses(
    context as never,
    { holdRules } as never,
    { isPaused: () => false } as never,
  );
  void processes.watch((change) => changes.push(change), new AbortController().signal);
  const report = async (status: Omit<ContainerStatus, 'name'>, afterMs = 1_000) => {
    await vi.advanceTimersByTimeAsync(afterMs);
    pod.status.containerStatuses = [{ name: 'kafka', ...status }];
    notify();
  };
  const listChanges = () => changes.map(({ running, exitCode }) => (running ? 'runs' : `exit ${exitCode}`));
  return {
    processes,
    report,
    held,
    remarks,
    changes,
    listChanges,
    exit,
    failures,
    pod,
    remove: () => removedUids.add(pod.metadata.uid),
  };
}

test('with a helper, a killed node stays down until it is started, although its container has restarted', async () => {
  const { processes, report, held, remarks, changes, listChanges } = setUp(['network']);
  const killedAtMs = getSteadyMs();
  await processes.signal(node, 'SIGKILL');
  await report(restarted);
  expect(await processes.state(node)).toMatchObject({ running: false, exitCode: 137, startedAt: 'first' });
  expect([...held][0]).toEqual(
    expect.arrayContaining(['input reject to-port=19092', 'output reject to-port=9093']),
  );
  expect(listChanges()).toEqual(['runs', 'exit 137']);
  expect(changes[1]!.atMs).toBe(killedAtMs);
  await expect(processes.signal(node, 'SIGKILL')).rejects.toThrow(NotRunningError);

  await vi.advanceTimersByTimeAsync(9_000);
  await processes.start(node);
  expect(held.size).toBe(0);
  expect(await processes.state(node)).toMatchObject({ running: true, startedAt: 'second' });
  expect(listChanges()).toEqual(['runs', 'exit 137', 'runs']);
  expect(remarks).toEqual([expect.stringContaining('stayed away until it was healed')]);
});

test('without a helper, the restart is reported when it happens', async () => {
  const { processes, report, remarks, listChanges } = setUp([]);
  await processes.signal(node, 'SIGKILL');
  await report(restarted, 1_500);
  expect(listChanges()).toEqual(['runs', 'exit 137', 'runs']);
  await vi.advanceTimersByTimeAsync(9_000);
  await processes.start(node);
  expect(remarks).toEqual([]);
});

test('a controlled shutdown keeps its network until the process has ended', async () => {
  const { processes, held, exit } = setUp(['network']);
  await processes.signal(node, 'SIGTERM');
  await vi.advanceTimersByTimeAsync(5_000);
  expect(held.size).toBe(0);
  exit.resolve('');
  await vi.advanceTimersByTimeAsync(0);
  expect(held.size).toBe(1);
});

test('only the exit of a pod that the run has not removed has an exit code', async () => {
  const [foreign, own] = [setUp([]), setUp([])];
  own.remove();
  own.pod.metadata.deletionTimestamp = 'now';
  for (const { report } of [foreign, own]) await report({ state: killed });
  expect([foreign.listChanges(), own.listChanges()]).toEqual([
    ['runs', 'exit 137'],
    ['runs', 'exit null'],
  ]);
});

test('a back-off after the healing is named as a part of the recovery', async () => {
  const { processes, report, remarks } = setUp(['network']);
  await processes.signal(node, 'SIGKILL');
  await report({ state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: killed });
  expect(remarks).toEqual([]);
  await processes.start(node);
  expect(remarks).toEqual([expect.stringContaining('the recovery time includes this delay')]);
});

test('a crash while a drain waits for the disruption budget keeps its exit code', async () => {
  const { remove, report, listChanges } = setUp([]);
  remove();
  await report({ state: { terminated: { ...killed.terminated, exitCode: 1 } } });
  expect(listChanges()).toEqual(['runs', 'exit 1']);
});

test('a node that runs out of memory after its fault was healed ends the run', async () => {
  const { processes, report, failures } = setUp(['network']);
  await processes.signal(node, 'SIGKILL');
  await report(restarted);
  await processes.start(node);
  expect(failures).toEqual([]);
  await report({ state: { terminated: { ...killed.terminated, startedAt: 'second', reason: 'OOMKilled' } } });
  expect(failures).toEqual(['node-1 exceeded the memory limit of its container (OOMKilled)']);
});

/** The status of a container that has run for `minutes`, after a process that ran for `earlierMinutes`. */
function afterRestarts(restartCount: number, minutes: number, earlierMinutes = 1) {
  const ago = (minutes: number) => new Date(Date.now() - minutes * 60_000).toISOString();
  const terminated = { exitCode: 137, startedAt: ago(minutes + earlierMinutes), finishedAt: ago(minutes) };
  return { restartCount, state: { running: { startedAt: ago(minutes) } }, lastState: { terminated } };
}

test.each(['kill', 'stop', 'restart'] as const)(
  '%s spares a pod that would wait minutes for its restart',
  async (kind) => {
    const { processes, report } = setUp(['network']);
    await report(afterRestarts(5, 3), 0);
    const signal = vi.spyOn(processes, 'signal');
    const context = { cluster: { processes, downtime: true }, signal: new AbortController().signal };
    await expect(findFault(kind).inject(context as never, [node] as never, {})).rejects.toThrow(
      /restarted 5 times, .* try again in 7 min/,
    );
    expect(signal).not.toHaveBeenCalled();
  },
);

test.each([
  { ofPod: 'four restarts', before: [4, 1], lastAllowed: 4 },
  { ofPod: 'ten calm minutes', before: [20, 11], lastAllowed: 24 },
  { ofPod: 'one restart after ten calm minutes', before: [20, 1, 11], lastAllowed: 23 },
])('only restarts in a row count: $ofPod', async ({ ofPod, before, lastAllowed }) => {
  const { processes, report, pod } = setUp([]);
  pod.metadata.uid = ofPod;
  const findObstacle = async (...status: number[]) => {
    await report(afterRestarts(...(status as [number, number])));
    return (await processes.state(node)).restartObstacle;
  };
  expect(await findObstacle(...before)).toBeUndefined();
  expect(await findObstacle(lastAllowed, 1)).toBeUndefined();
  expect(await findObstacle(lastAllowed + 1, 1)).toContain('CrashLoopBackOff');
});
