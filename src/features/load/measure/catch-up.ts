/** How long brokers needed to copy what they had missed of the load. */

import { z } from 'zod';
import type { EventOf } from '../../../model/history/entry.ts';
import { countOrNull, ms, msOrNull } from '../../../model/history/measures/schema.ts';
import { nsPerMs } from '../../../model/history/measures/time.ts';
import type { BrokerReplicas, LoadShape } from '../events.ts';
import { isMachineSaturated } from './samples.ts';
import { canCatchUp, predictCatchUpMs } from './spare-capacity.ts';

export const catchUp = z.object({
  broker: z.int().describe('Id of the broker'),
  fromMs: ms('When the broker returned, or got new replicas, counted from the start of the run'),
  forMs: ms('How long its replicas were out of sync from then on'),
  isFinished: z
    .boolean()
    .describe('false if the broker left again, or was still out of sync when the run ended'),
  behindBytes: countOrNull(
    'How far it was behind at first, in bytes; null if the broker did not report sizes',
  ),
  remainingBytes: countOrNull(
    'How far it was behind at last, in bytes; null if the broker did not report sizes',
  ),
  predictedMs: msOrNull(
    'The backlog divided by the spare capacity; null without a known capacity, if none is spare, or if only single replicas are copied',
  ),
  wasMachineSaturated: z.boolean().describe("Whether the test machine's CPUs limited the speed"),
});
export type CatchUp = z.output<typeof catchUp>;

interface Episode {
  broker: number;
  fromNs: number;
  toNs: number;
  /** Whether the broker was offline before. */
  hasReturned: boolean;
  /** How many of its replicas were out of sync at first. */
  replicas: number;
  isFinished: boolean;
  behindBytes: number | null;
  remainingBytes: number | null;
}

/** @param healingsNs when the healing of faults began or ended */
export function listCatchUps(
  shape: LoadShape,
  replicas: readonly EventOf<'load-replicas'>[],
  samples: readonly EventOf<'load'>[],
  healingsNs: readonly number[],
): CatchUp[] {
  const ids = new Set(replicas.flatMap(({ brokers }) => brokers.map(({ id }) => id)));
  const episodes = [...ids].flatMap((id) => listEpisodes(id, replicas, healingsNs));
  return episodes
    .sort((a, b) => a.fromNs - b.fromNs)
    .map(({ fromNs, toNs, hasReturned: _, replicas, ...episode }) => {
      const meanwhile = samples.filter(({ timeNs }) => timeNs > fromNs && timeNs <= toNs);
      const { behindBytes } = episode;
      // The rule assumes that all other brokers send. A single replica is copied from a single leader.
      const isPredictable = behindBytes !== null && replicas >= shape.brokers - 1;
      return {
        ...episode,
        fromMs: Math.round(fromNs / nsPerMs),
        forMs: Math.round((toNs - fromNs) / nsPerMs),
        predictedMs: isPredictable
          ? predictCatchUpMs(shape, behindBytes, meanwhile[0]?.backlogBytes ?? 0)
          : null,
        wasMachineSaturated: canCatchUp(shape) && isMachineSaturated(meanwhile),
      };
    });
}

function listEpisodes(
  broker: number,
  replicas: readonly EventOf<'load-replicas'>[],
  healingsNs: readonly number[],
): Episode[] {
  const episodes: Episode[] = [];
  let open: Episode | undefined;
  let previous: { timeNs: number; isOnline: boolean } | undefined;
  /** What it had when it last answered. */
  let lastBytes: number | null = null;
  for (const { timeNs, brokers } of replicas) {
    const state = brokers.find(({ id }) => id === broker) ?? withoutReplicas;
    const fromNs = previous?.timeNs ?? timeNs;
    const hasReturned = previous?.isOnline === false && state.isOnline;
    if (open !== undefined) {
      // While a shutdown or a fault keeps the broker from copying, the catch-up has not begun.
      const wasBlocked = !open.hasReturned && (open.remainingBytes ?? 0) >= (open.behindBytes ?? 0);
      const isHealed = healingsNs.some((ns) => ns > fromNs && ns <= timeNs);
      if (wasBlocked && (isHealed || !state.isOnline)) episodes.pop();
      if (!state.isOnline || episodes.at(-1) !== open) open = undefined;
    }
    if (open === undefined && state.isOnline && (hasReturned || state.outOfSync > 0)) {
      open = {
        broker,
        fromNs,
        toNs: timeNs,
        isFinished: false,
        behindBytes: null,
        remainingBytes: null,
        hasReturned,
        replicas: state.outOfSync,
      };
      episodes.push(open);
    }
    if (open !== undefined) {
      if (state.bytes !== null && state.missingBytes !== null) {
        // It begins to copy before it is seen in the metadata.
        const copiedBytes = open.hasReturned ? Math.max(0, state.bytes - (lastBytes ?? state.bytes)) : 0;
        open.behindBytes ??= state.missingBytes + copiedBytes;
        open.remainingBytes = state.missingBytes;
      }
      open.toNs = timeNs;
      open.isFinished = state.outOfSync === 0;
      if (open.isFinished) open = undefined;
    }
    previous = { timeNs, isOnline: state.isOnline };
    lastBytes = state.bytes ?? lastBytes;
  }
  return episodes;
}

const withoutReplicas: Omit<BrokerReplicas, 'id'> = {
  isOnline: true,
  outOfSync: 0,
  bytes: 0,
  missingBytes: 0,
};
