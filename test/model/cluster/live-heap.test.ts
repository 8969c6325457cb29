import { afterEach, expect, test, vi } from 'vitest';
import type { ClusterWith } from '../../../src/model/cluster/cluster.ts';
import { measureLiveHeap } from '../../../src/model/cluster/live-heap.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology, findNode } from '../../../src/model/cluster/topology.ts';

const node = findNode(createTopology('kraft', defaultSizes), 'controller-1');
const never = new AbortController().signal;
afterEach(() => {
  vi.restoreAllMocks();
});

/** A cluster whose processes print these lines on SIGQUIT. */
function clusterThatPrints(...lines: string[]) {
  const signals: string[] = [];
  const cluster = {
    processes: { signal: async (_: unknown, signal: string) => void signals.push(signal) },
    logs: {
      async *follow(_: unknown, signal: AbortSignal) {
        yield* lines;
        await new Promise((resolve) => signal.addEventListener('abort', resolve));
      },
    },
  };
  return { cluster: cluster as unknown as ClusterWith<'processes' | 'logs'>, signals };
}

const histogram = [
  'Full thread dump OpenJDK 64-Bit Server VM (21.0.8+9 mixed mode, sharing):',
  ' num     #instances         #bytes  class name (module)',
  '-------------------------------------------------------',
  '   1:          8658       50605312  [B (java.base@21.0.8)',
  'Total         47706       52349240',
];

test('reads the live heap from the total of the class histogram', async () => {
  const { cluster, signals } = clusterThatPrints(...histogram);
  expect(await measureLiveHeap(cluster, node, never)).toBe(52_349_240);
  expect(signals).toEqual(['SIGQUIT']);
});

test('fails if the process does not print the total in time', async () => {
  const late = new AbortController();
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(late.signal);
  setTimeout(() => late.abort(), 20);
  const { cluster } = clusterThatPrints(...histogram.slice(0, -1), '[2026-11-24] INFO Total 3 4 records');
  await expect(measureLiveHeap(cluster, node, never)).rejects.toThrow(
    'controller-1 did not report its heap usage (a JVM class histogram) within 30 s',
  );
});
