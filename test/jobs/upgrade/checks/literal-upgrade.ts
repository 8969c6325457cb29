/** Successful upgrades as plain data. Tests change what they are about. */

import type { RollingUpgradeRequest } from '../../../../src/jobs/upgrade/model/upgrade-json.ts';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import { type Timeline, timelineVersion } from '../../../../src/judge/formats/timeline-json.ts';
import { literalRun } from '../../../judge/literal-results.ts';

export const request: RollingUpgradeRequest = {
  from: '3.9.2',
  to: '4.3.1',
  mode: 'kraft',
  maxOutageMs: 10_000,
};

export const controllers = ['controller-1', 'controller-2', 'controller-3'];
export const brokers = ['broker-1', 'broker-2', 'broker-3'];

type Actions = Run['actions'];
type Windows = Run['produce']['partitions'][number]['windows'];

const node = (name: string, id: number, role: string) => ({ name, id, roles: [role] });
const nodes = [
  ...controllers.map((name, i) => node(name, 101 + i, 'controller')),
  ...brokers.map((name, i) => node(name, 1 + i, 'broker')),
];

/** Restarts of ten seconds each without pauses, from 10 s on. */
export function actionsOf(...rolls: [nodes: readonly string[], kafka: string][]): Actions {
  return rolls
    .flatMap(([names, kafka]) => names.map((name) => ({ name, kafka })))
    .map(({ name, kafka }, i) => ({
      atMs: 20_000 + i * 10_000,
      what: 'roll',
      tookMs: 10_000,
      node: name,
      kafka,
      detail: `${name} runs Kafka ${kafka}, and all replicas are in sync`,
    }));
}

/** Adds the feature upgrade, which takes one second. */
export function finalized(actions: Actions): Actions {
  const fromMs = actions.at(-1)!.atMs;
  const detail = 'metadata.version from 21 to 29';
  return [
    ...actions,
    { atMs: fromMs + 1_000, what: 'finalize', tookMs: 1_000, detail, raised: { 'metadata.version': '29' } },
  ];
}

export const fullUpgrade = finalized(actionsOf([controllers, '4.3.1'], [brokers, '4.3.1']));

export function window(fromMs: number, atMostMs: number, atLeastMs = atMostMs): Windows[number] {
  return { fromMs, toMs: fromMs + atMostMs, atLeastMs, atMostMs, ongoing: false };
}

/** @param partitions the outages of each partition */
export function availability(...partitions: Windows[]): Run['produce'] {
  const longestOf = (windows: Windows) => Math.max(0, ...windows.map(({ atMostMs }) => atMostMs));
  const sumOf = (windows: Windows) => windows.reduce((sum, { atMostMs }) => sum + atMostMs, 0);
  return {
    thresholdMs: 250,
    partitions: partitions.map((windows, partition) => ({
      partition,
      windows,
      longestMs: longestOf(windows),
      unavailableMs: sumOf(windows),
    })),
    longestMs: longestOf(partitions.flat()),
    unavailableMs: sumOf(partitions.flat()),
    longestMaskedMs: 0,
    totalMaskedMs: 0,
    ok: 4_812,
    fail: 3,
    unknown: 2,
    notSent: 0,
  };
}

/** A successful upgrade. */
export function literalUpgrade(changes: Partial<Run> = {}): Run {
  const base = literalRun();
  return {
    ...base,
    experiment: 'upgrade-3-9-2-to-4-3-1',
    durationMs: 90_000,
    workload: { ...base.workload, partitions: 2 },
    cluster: { ...base.cluster, nodes },
    phases: [
      { name: 'warm-up', atMs: 0 },
      { name: 'steady', atMs: 5_000 },
      { name: 'fault', atMs: 10_000 },
    ],
    faults: [],
    newClients: { ...availability([]), ok: 90 },
    actions: fullUpgrade,
    produce: availability([], []),
    consume: availability([], []),
    latencyMs: {
      before: { count: 500, p50: 4, p99: 9, max: 20 },
      during: { count: 4_000, p50: 5, p99: 30, max: 900 },
      after: { count: 312, p50: 4, p99: 8, max: 18 },
    },
    healed: { atMs: 72_000, evidence: { 'nodes that serve': 6, 'all in sync': true } },
    ...changes,
  };
}

/** @param task what failed; without it, the trouble is about no task */
export function withTrouble(
  error: string,
  atMs = 60_000,
  task?: Pick<Run['harness']['troubles'][number], 'task' | 'phase' | 'node'>,
): Run['harness'] {
  const failed = { ...task, what: `${task?.task}: ${error}`, error };
  const trouble = task === undefined ? { what: error } : failed;
  return { ...literalUpgrade().harness, troubles: [{ atMs, ...trouble }] };
}

/** Two partitions with a leader and all replicas in sync from the start. */
export function literalTimeline(changes: Partial<Timeline> = {}): Timeline {
  const isr = [1, 2, 3];
  return {
    schema: timelineVersion,
    durationMs: 90_000,
    phases: [],
    lanes: [],
    controller: [],
    signs: [],
    group: [],
    stalls: [],
    latency: { atMs: [], tookMs: [], partition: [], outcome: [], binMs: 50, attempts: 4_817 },
    errors: { binMs: 250, byName: {} },
    lag: null,
    leadership: [
      { atMs: 0, partition: 0, leader: 1, leaderEpoch: 0, isr },
      { atMs: 0, partition: 1, leader: 2, leaderEpoch: 0, isr },
    ],
    leftOut: {},
    ...changes,
  };
}
