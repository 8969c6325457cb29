/** Checks that the topics and partitions that were written steadily are written again after the change. */

import { formatDuration, pluralize } from '../../../base/text/words.ts';
import type { Partition } from '../../../kafka/requests/partitions.ts';
import type { Finding } from '../../../model/history/entry.ts';
import { type ChangeTimes, listNames, type Offsets, type Scene, type Snapshot } from './scene.ts';
import { type Lookup, WritePattern } from './write-pattern.ts';

export interface WriteProgress {
  /** Is called after each sample of the high watermarks. @param unanswered the partitions that it lacks */
  add(snapshot: Snapshot, unanswered: readonly Partition[]): void;
  /** The steadily written topics and partitions that have got no record since the change. */
  findAwaited(change: ChangeTimes): string[];
  conclude(change: ChangeTimes): void;
}

interface Log {
  name: string;
  pattern: WritePattern;
}

/** A topic has a pattern of its own, because a sticky partitioner writes to one partition at a time. */
interface Topic extends Log {
  partitions: Log[];
  exists: boolean;
}

interface Stop extends Log {
  kind: 'at-election' | 'long-running' | 'maybe-ended' | 'maybe-pausing';
}

const statement = 'writes-resume';
/** Producers need this long to find a new leader. */
const shortestStopNs = 5e9;

/** @param past by partition name */
export function trackWriteProgress(
  { clock, report }: Scene,
  partitions: readonly Partition[],
  ends: Offsets,
  past: ReadonlyMap<string, Lookup[]>,
): WriteProgress {
  const topics = Array.from(
    Map.groupBy(partitions, ({ topic }) => topic),
    ([name, ofTopic]): Topic => ({
      name,
      pattern: new WritePattern(
        mergeLookups(ofTopic.flatMap((each) => past.get(each.name) ?? [])),
        ofTopic.length,
      ),
      partitions: ofTopic.map((each) => ({
        name: each.name,
        pattern: new WritePattern(past.get(each.name)),
      })),
      exists: true,
    }),
  );
  // The comparison at the end reports a deleted topic.
  const listStops = (change: ChangeTimes) =>
    topics.filter(({ exists }) => exists).flatMap((topic) => findStops(topic, change, clock.now()));

  return {
    add(snapshot, unanswered) {
      const nowNs = clock.now();
      const skipped = new Set(unanswered.map(({ name }) => name));
      for (const topic of topics) {
        topic.exists = snapshot.partitions.has(topic.partitions[0]!.name);
        const known = topic.partitions.filter(({ name }) => ends.has(name));
        const answered = known.filter(({ name }) => !skipped.has(name));
        for (const { name, pattern } of answered) pattern.add(ends.get(name)!, nowNs);
        if (answered.length < known.length) continue;
        const sum = (key: 'offset' | 'leaderEpoch') =>
          known.reduce((total, { name }) => total + ends.get(name)![key], 0);
        topic.pattern.add({ offset: sum('offset'), leaderEpoch: sum('leaderEpoch') }, nowNs);
      }
    },
    findAwaited: (change) => listStops(change).flatMap(({ name, pattern }) => (pattern.isSteady ? name : [])),
    conclude(change) {
      const stops = listStops(change);
      for (const same of Map.groupBy(stops, ({ kind }) => kind).values())
        report(describeStops(same, clock.now()));
      const resumed = topics.filter(
        (topic) => hasResumed(topic, change) && findStops(topic, change, clock.now()).length === 0,
      );
      const count = pluralize(resumed.length, stops.length > 0 ? 'other topic' : 'topic');
      report({ statement, state: 'proved', text: resumed.length > 0 ? `writes continue in ${count}` : '' });
    },
  };
}

const mergeLookups = (lookups: readonly Lookup[]): Lookup[] =>
  Array.from(
    Map.groupBy(lookups, ({ askedNs }) => askedNs),
    ([askedNs, same]) => ({ askedNs, foundNs: Math.min(...same.map(({ foundNs }) => foundNs)) }),
  );

const hasResumed = ({ pattern }: Log, { endedNs }: ChangeTimes): boolean =>
  pattern.writtenAfterNs >= endedNs && !pattern.hasStoppedAtElection;

function findStops(topic: Topic, change: ChangeTimes, nowNs: number): Stop[] {
  const hasStopped = (log: Log) =>
    log.pattern.isRepeated && log.pattern.wasActiveAt(change.beganNs) && !hasResumed(log, change);
  if (hasStopped(topic)) return [{ ...topic, kind: classifyStop(topic.pattern, nowNs) }];
  // A producer without keys may have moved on to a partition that it did not write before.
  const mayHaveMoved = topic.partitions.some(
    (each) => hasResumed(each, change) && !each.pattern.wasSteadyAt(change.beganNs),
  );
  return topic.partitions
    .filter((each) => each.pattern.isSteady && hasStopped(each))
    .map((each) => ({
      ...each,
      kind: mayHaveMoved && !each.pattern.isLongRunning ? 'maybe-pausing' : classifyStop(each.pattern, nowNs),
    }));
}

function classifyStop(pattern: WritePattern, nowNs: number): Stop['kind'] {
  const isUnusual = nowNs - pattern.writtenNs > Math.max(shortestStopNs, 3 * pattern.longestPauseNs);
  if (!pattern.isSteady || !isUnusual) return 'maybe-pausing';
  if (pattern.hasStoppedAtElection) return 'at-election';
  return pattern.isLongRunning ? 'long-running' : 'maybe-ended';
}

/** @param stops of the same kind */
function describeStops(stops: readonly Stop[], nowNs: number): Finding {
  const writes = `writes to ${listNames(stops.map(({ name }) => name))}`;
  const lastNs = stops.reduce((ns, { pattern }) => Math.max(ns, pattern.writtenNs), -Infinity);
  const silence = `had not resumed ${formatDuration((nowNs - lastNs) / 1e6)} later`;
  const findings = {
    'at-election': { state: 'broken', text: `${writes} stopped at a leader election, and ${silence}` },
    'long-running': {
      state: 'unknown',
      text: `${writes} stopped during the change after an hour or more of steady traffic, and ${silence}`,
    },
    'maybe-ended': {
      state: 'not-checked',
      text: `why ${writes} stopped`,
      reason: 'no leader changed at that time, so a batch job may have ended',
    },
    'maybe-pausing': {
      state: 'not-checked',
      text: `whether ${writes} resume`,
      reason: 'no record has arrived since the change, but such a pause may be normal there',
    },
  } as const;
  return { statement, ...findings[stops[0]!.kind] };
}
