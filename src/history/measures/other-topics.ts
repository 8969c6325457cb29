/** What the topics and consumer groups of others felt. */
import { z } from 'zod';
import type { EventOf } from '../entry.ts';
import { trackInjection } from './faults.ts';
import type { Fold } from './fold.ts';
import { count, ms } from './schema.ts';
import { ceilMs } from './time.ts';

const trouble = (what: string) =>
  z.object({
    partitions: count(`The largest number of partitions ${what} at a time`),
    forMs: ms(`How long there were partitions ${what}`),
  });

export const otherTopics = z
  .object({
    partitions: count('Partitions of the topics that were in the cluster before'),
    offline: trouble('without a leader').describe('Nobody can write to them or read from them'),
    underMinIsr: trouble('with fewer replicas in sync than min.insync.replicas').describe(
      'Writes with acks=all are refused',
    ),
    underReplicated: trouble('with a replica out of sync').describe(
      'They can lose the next broker less well',
    ),
    affected: z
      .array(
        z.object({
          topic: z.string(),
          replicationFactor: count('Replicas of each partition'),
          minIsr: count('Replicas that writes with acks=all need'),
          offlineMs: ms('The longest time in which a partition had no leader'),
          refusedMs: ms(
            'The longest time in which a partition had a leader, and refused writes with acks=all',
          ),
        }),
      )
      .default([])
      .describe('Topics that could not be written for a time, the longest first'),
    groups: z
      .array(
        z.object({
          group: z.string(),
          lagBefore: count('Records that it had not committed when the method began'),
          longestLag: count('The largest number of such records since'),
        }),
      )
      .describe('Consumer groups that were in the cluster before'),
  })
  .nullable()
  .describe('Topics and consumer groups of others; null if there were none');
type OtherTopics = z.output<typeof otherTopics>;

const kinds = ['offline', 'underMinIsr', 'underReplicated'] as const;

export function measureOtherTopics(): Fold<OtherTopics> {
  const injection = trackInjection();
  const worst = { offline: 0, underMinIsr: 0, underReplicated: 0 };
  const lastingNs = { offline: 0, underMinIsr: 0, underReplicated: 0 };
  const affected = trackTopics();
  const groups = new Map<string, { lagBefore: number; longestLag: number }>();
  let now: Record<(typeof kinds)[number], number> & { timeNs: number } = { ...worst, timeNs: 0 };
  let partitions: number | undefined;
  const passUntil = (timeNs: number) => {
    for (const kind of kinds) if (now[kind] > 0) lastingNs[kind] += timeNs - now.timeNs;
    now = { ...now, timeNs };
  };
  return {
    add(entry) {
      injection.add(entry);
      if (entry.type !== 'event') return;
      const hasBegun = injection.result().beganNs !== undefined;
      if (entry.kind === 'phase' && entry.name === 'end') {
        passUntil(entry.timeNs);
        affected.end(entry.timeNs);
      }
      if (entry.kind === 'other-topic') affected.add(entry);
      if (entry.kind === 'lag') {
        const { group, lag } = entry;
        const known = groups.get(group) ?? { lagBefore: lag, longestLag: lag };
        groups.set(
          group,
          hasBegun
            ? { ...known, longestLag: Math.max(known.longestLag, lag) }
            : { lagBefore: lag, longestLag: lag },
        );
      }
      if (entry.kind !== 'other-topics') return;
      passUntil(entry.timeNs);
      // Topics of the user may be created during the run.
      partitions = Math.max(partitions ?? 0, entry.partitions);
      for (const kind of kinds) {
        now[kind] = entry[kind];
        worst[kind] = Math.max(worst[kind], entry[kind]);
      }
    },
    result() {
      if (partitions === undefined) return null;
      const of = (kind: (typeof kinds)[number]) => ({
        partitions: worst[kind],
        forMs: ceilMs(lastingNs[kind]),
      });
      return {
        partitions,
        offline: of('offline'),
        underMinIsr: of('underMinIsr'),
        underReplicated: of('underReplicated'),
        affected: affected.list(),
        groups: [...groups].map(([group, lags]) => ({ group, ...lags })),
      };
    },
  };
}

type TopicState = EventOf<'other-topic'>;

/** The longest time in which a partition of each topic could not be written. */
function trackTopics() {
  const topics = new Map<string, { last: TopicState; offline: Lasting; refusing: Lasting }>();
  return {
    add(state: TopicState) {
      const { offline, refusing } = topics.get(state.topic) ?? { offline: lasting(), refusing: lasting() };
      offline.update(state.offline, state.timeNs);
      refusing.update(state.refusing, state.timeNs);
      topics.set(state.topic, { last: state, offline, refusing });
    },
    end(timeNs: number) {
      for (const { offline, refusing } of topics.values()) {
        offline.update([], timeNs);
        refusing.update([], timeNs);
      }
    },
    list: () =>
      [...topics.values()]
        .map(({ last: { topic, replicationFactor, minIsr }, offline, refusing }) => ({
          ...{ topic, replicationFactor, minIsr },
          offlineMs: offline.longestMs(),
          refusedMs: refusing.longestMs(),
        }))
        .toSorted((a, b) => b.offlineMs + b.refusedMs - (a.offlineMs + a.refusedMs)),
  };
}

type Lasting = ReturnType<typeof lasting>;

/** How long one partition was in trouble at most. */
function lasting() {
  const beganNs = new Map<number, number>();
  let longestNs = 0;
  return {
    /** @param partitions those in trouble now */
    update(partitions: readonly number[], timeNs: number) {
      for (const partition of partitions) if (!beganNs.has(partition)) beganNs.set(partition, timeNs);
      for (const [partition, fromNs] of beganNs) {
        if (partitions.includes(partition)) continue;
        longestNs = Math.max(longestNs, timeNs - fromNs);
        beganNs.delete(partition);
      }
    },
    longestMs: () => ceilMs(longestNs),
  };
}
