/** The state of nodes: starts, crashes, ZooKeeper servers outside their ensemble, heap and processor use. */

import { z } from 'zod';
import { trackInjection } from './faults.ts';
import { type Fold, listEvents, mapResult } from './fold.ts';
import { measureNodeStarts, nodeStart } from './node-starts.ts';
import { count, countOrNull, ms, sinceMethodBegan } from './schema.ts';
import { ceilMs } from './time.ts';
import { withTraits } from './traits.ts';
import { isCrashCode } from './whole-cluster/deaths.ts';

export const processes = z
  .object({
    crashes: sinceMethodBegan('Number of node processes that crashed (exited without a signal from outside)'),
    leftEnsemble: sinceMethodBegan('Number of times that a ZooKeeper server left its ensemble'),
    down: countOrNull(
      'The number of nodes that were not running, or not part of their ensemble, at the end of the run; null if this was not observed',
    ),
    exits: z
      .array(
        z.object({
          atMs: ms('When the node crashed, counted from the start of the run'),
          node: z.string(),
          exitCode: z.int(),
        }),
      )
      .describe('The crashes, in order'),
    starts: z
      .array(nodeStart)
      .optional()
      .describe('The nodes that were started again after a fault; missing if this was not observed'),
  })
  .describe('Nodes that started, crashed, or left their ensemble');
type ProcessLives = z.output<typeof processes>;

export function measureProcesses(): Fold<ProcessLives> {
  const marks = trackInjection();
  const exits: ProcessLives['exits'] = [];
  const starts = measureNodeStarts();
  const dead = new Set<string>();
  const outsideEnsemble = new Set<string>();
  let isWatched = false;
  let leftEnsemble = 0;
  return {
    add(entry) {
      marks.add(entry);
      starts.add(entry);
      if (entry.type !== 'event') return;
      const hasBegun = marks.result().beganNs !== undefined;
      if (entry.kind === 'process') {
        const { node, running, exitCode, timeNs } = entry;
        isWatched = true;
        // A new process starts with a new membership.
        outsideEnsemble.delete(node);
        if (running) dead.delete(node);
        else dead.add(node);
        if (hasBegun && isCrashCode(exitCode)) exits.push({ atMs: ceilMs(timeNs), node, exitCode });
      }
      if (entry.kind !== 'node-log') return;
      if (entry.what === 'ensemble-joined') outsideEnsemble.delete(entry.node);
      if (entry.what !== 'ensemble-left') return;
      outsideEnsemble.add(entry.node);
      if (hasBegun) leftEnsemble++;
    },
    result() {
      if (!isWatched || marks.result().beganNs === undefined)
        return { crashes: null, leftEnsemble: null, down: null, exits: [] };
      const down = new Set([...dead, ...outsideEnsemble]).size;
      return { crashes: exits.length, leftEnsemble, down, exits: [...exits], starts: starts.result() };
    },
  };
}

export const heap = z
  .object({
    node: z.string().describe('The node that was the active controller at the last measurement of the heap'),
    liveBytes: withTraits(
      count('Heap usage of the active controller after a full garbage collection, in bytes'),
      { unit: 'bytes' },
    ),
    grownBytes: withTraits(
      z
        .int()
        .nullable()
        .describe(
          'Growth of the heap since the first measurement on the same node, in bytes; null if there was only one measurement',
        ),
      { unit: 'bytes' },
    ),
  })
  .nullable()
  .describe('Heap of the active controller; null if it was not measured');
type Heap = z.output<typeof heap>;

export function measureHeap(): Fold<Heap> {
  return mapResult(listEvents('heap'), (samples) => {
    const last = samples.at(-1);
    if (last === undefined) return null;
    const { node, liveBytes } = last;
    const first = samples.find((each) => each.node === node)!;
    return { node, liveBytes, grownBytes: first === last ? null : liveBytes - first.liveBytes };
  });
}

const ensembleSpan = z.object({
  forMs: ms('Length of the period over which the ZooKeeper load was measured'),
  writesPerSecond: z
    .number()
    .nonnegative()
    .nullable()
    .describe('ZooKeeper transactions per second, as counted by the leader; null if the leader changed'),
  processors: z
    .number()
    .nonnegative()
    .nullable()
    .describe(
      'Average number of CPU cores used by all ZooKeeper servers together; null if a server restarted',
    ),
});

export const ensemble = z
  .object({
    first: ensembleSpan.describe("ZooKeeper load between the first two readings of the servers' counters"),
    last: ensembleSpan.describe("ZooKeeper load between the last two readings of the servers' counters"),
  })
  .nullable()
  .describe('Load of the ZooKeeper servers; null if their counters were read fewer than two times');
type Ensemble = z.output<typeof ensemble>;

export function measureEnsemble(): Fold<Ensemble> {
  return mapResult(listEvents('ensemble'), (samples) => {
    const spans = samples.slice(1).map((now, index) => {
      const before = samples[index]!;
      const forMs = (now.timeNs - before.timeNs) / 1e6;
      const writes = now.epoch === before.epoch ? now.writes - before.writes : null;
      const busyMs = now.processorMs - before.processorMs;
      return {
        forMs: ceilMs(now.timeNs - before.timeNs),
        writesPerSecond: writes === null ? null : round((writes / forMs) * 1_000),
        processors: busyMs < 0 ? null : round(busyMs / forMs),
      };
    });
    return spans.length === 0 ? null : { first: spans[0]!, last: spans.at(-1)! };
  });
}

const round = (value: number) => Math.round(value * 1_000) / 1_000;
