/** The longest outage of a service in a run, and its text in all reports. */
import { formatDuration } from '../../../base/text/words.ts';
import type { Availability, Window } from './windows.ts';

export interface MeasuredTime {
  /** Infinity if an expected event was not seen. */
  ms: number;
  /** The outage had not ended when measuring ended, so it may have lasted longer. */
  ongoing: boolean;
  /** The outage lasted this much longer than `ms`, because Kafka needed a node that was starting. */
  startMs?: number | undefined;
}

/** Whether an outage of any partition was not over at the end of the measurement. */
export function isOngoing({ partitions }: Pick<Availability, 'partitions'>): boolean {
  return partitions.some(({ windows }) => windows.some(({ ongoing }) => ongoing));
}

export const getLengthWithoutStart = ({ atMostMs, startMs = 0 }: Window): number => atMostMs - startMs;

/** The longest outage of any partition, in its two parts; null if it is unknown. */
export function getLongestOutage(
  availability: Pick<Availability, 'longestMs' | 'partitions'>,
): MeasuredTime | null {
  const { longestMs, partitions } = availability;
  if (longestMs === null) return null;
  const [windows, ongoing] = [partitions.flatMap((each) => each.windows), isOngoing(availability)];
  if (!windows.some(({ startMs }) => startMs)) return { ms: longestMs, ongoing };
  const ms = Math.max(...windows.map(getLengthWithoutStart));
  return { ms, ongoing, startMs: longestMs - ms };
}

/** " + 5.4 s node start"; empty if the outage has no such part. */
export const formatStartPart = ({ startMs }: Pick<MeasuredTime, 'startMs'> = {}): string =>
  startMs ? ` + ${formatDuration(startMs)} node start` : '';

/** "15.5 s", "22.4 s + 5.4 s node start", or "≥ 60.0 s" for an outage that had not ended. */
export const formatTime = ({ ms, ongoing, startMs }: MeasuredTime): string =>
  ms === Infinity ? 'not seen' : `${ongoing ? '≥ ' : ''}${formatDuration(ms)}${formatStartPart({ startMs })}`;

/** "8.7 s"; "≥ 8.7 s" if it had not ended; "none over 250 ms" without an outage. */
export function formatOutage(availability: Availability): string {
  const longest = getLongestOutage(availability);
  if (longest === null) return 'unknown';
  return longest.ms === 0 ? formatNoOutage([availability]) : formatTime(longest);
}

/**
 * Partitions whose outages differ by less than both of these count as one group: the difference is chance.
 */
const alike = { ms: 1_000, share: 0.1 };
/** The last group has all other partitions. */
const maxGroups = 3;

/**
 * The longest outage of each group of partitions that were unavailable for about as long, the longest first.
 */
export function groupOutages({ partitions }: Pick<Availability, 'partitions'>): {
  longest: MeasuredTime;
  partitions: number;
  /** The other outages of the group can be much shorter. */
  isMixed: boolean;
}[] {
  const groups: ReturnType<typeof groupOutages> = [];
  const outages = partitions
    .filter(({ windows }) => windows.length > 0)
    .map((each) => getLongestOutage({ longestMs: each.longestMs, partitions: [each] })!)
    .sort((a, b) => b.ms - a.ms);
  for (const outage of outages) {
    const last = groups.at(-1);
    const isAlike = last && last.longest.ms - outage.ms <= Math.max(alike.ms, alike.share * last.longest.ms);
    if (last === undefined || (!isAlike && groups.length < maxGroups)) {
      groups.push({ longest: outage, partitions: 1, isMixed: false });
      continue;
    }
    last.partitions++;
    last.longest.ongoing ||= outage.ongoing;
    last.isMixed ||= !isAlike;
  }
  return groups;
}

/** "8.7 s on 3 of 3 partitions", or "22.0 s on 1 of 3 partitions, 8.1 s on 2" if they differ. */
export function formatOutageOfPartitions(
  availability: Pick<Availability, 'partitions'>,
  partitions = 'partitions',
): string {
  return groupOutages(availability)
    .map(({ longest, partitions: number, isMixed }, i) => {
      const of = i === 0 ? ` of ${availability.partitions.length} ${partitions}` : '';
      return `${isMixed ? 'up to ' : ''}${formatTime(longest)} on ${number}${of}`;
    })
    .join(', ');
}

type Resolved = Pick<Availability, 'thresholdMs' | 'longestMaskedMs' | 'longestThrottledMs'>;

/** Shorter outages cannot be seen. A busy machine, a quota or a long interval raises the number. */
export const getResolutionMs = (served: readonly Resolved[]): number =>
  Math.max(
    0,
    ...served.flatMap((each) => [each.thresholdMs, each.longestMaskedMs, each.longestThrottledMs ?? 0]),
  );

/** "none over 250 ms". */
export const formatNoOutage = (served: readonly Resolved[]): string =>
  served.length === 0 ? 'not measured' : `none over ${formatDuration(getResolutionMs(served))}`;
