/**
 * Silences of live nodes: pauses, such as garbage collections, and links that were cut for a while. One that
 * is longer than the timeout costs an election.
 */

import { isOngoing, type MeasuredTime } from '../../../model/history/measures/outages.ts';
import type { Run } from '../../formats/run-json.ts';
import { computeMedianInterval } from '../../numbers/median.ts';
import { computeSpread, type Spread } from '../../numbers/repeats.ts';

const kinds = ['pause', 'partition'] as const;

export interface Silence {
  /** The same for all runs of an experiment, although the silence is never exactly as long. */
  id: string;
  kind: (typeof kinds)[number];
  lengthMs: number;
  /** Of writes. */
  outage: MeasuredTime;
  /** Whether a partition got another leader, or the cluster another controller. */
  hasElection: boolean;
}

/**
 * The silences of a run in their order; none if it had other faults as well, or does not say which fault cost
 * an election.
 */
export function readSilences({ experiment, faults, produce, controllers, durationMs }: Run): Silence[] {
  const silences = faults.flatMap(({ injectedAtMs, healedAtMs, leaderChanges, ...fault }, index) => {
    const kind = kinds.find((each) => each === fault.kind);
    if (kind === undefined || healedAtMs === null || leaderChanges === undefined) return [];
    const untilMs = faults[index + 1]?.injectedAtMs ?? durationMs;
    const isLast = index === faults.length - 1;
    // An outage begins with the last success before a fault, so its end says to which fault it belongs.
    const windows = produce.partitions
      .flatMap((partition) => partition.windows)
      .filter(({ toMs }) => (toMs === null ? isLast : toMs > injectedAtMs && (isLast || toMs <= untilMs)));
    const hasNewController = controllers.epochs.some(
      ({ atMs }, nth) => nth > 0 && atMs >= injectedAtMs && atMs < untilMs,
    );
    return {
      id: `${experiment} ${index}`,
      kind,
      lengthMs: healedAtMs - injectedAtMs,
      outage: {
        ms: Math.max(0, ...windows.map(({ atMostMs }) => atMostMs)),
        ongoing: isLast && isOngoing(produce),
      },
      hasElection: leaderChanges > 0 || hasNewController,
    };
  });
  return silences.length === faults.length ? silences : [];
}

/** The same silence in all runs of a point. */
export interface SilenceEffect extends Pick<Silence, 'id' | 'kind' | 'lengthMs'> {
  outage: Spread;
  /** How many of the runs had an election. */
  elections: number;
}

const groupById = (runs: readonly Run[]) => [...Map.groupBy(runs.flatMap(readSilences), ({ id }) => id)];

/** The median length of each silence in the runs of all points, so that it is the same for all points. */
export const measureLengths = (runs: readonly Run[]): Map<string, number> =>
  new Map(
    groupById(runs).map(([id, same]) => [
      id,
      computeMedianInterval(same.map(({ lengthMs }) => lengthMs)).median,
    ]),
  );

/** @returns pauses first, and the shortest first */
export function summarizeSilences(
  runs: readonly Run[],
  lengthsMs: ReadonlyMap<string, number>,
): SilenceEffect[] {
  return groupById(runs)
    .map(([id, same]) => ({
      id,
      kind: same[0]!.kind,
      lengthMs: lengthsMs.get(id)!,
      outage: computeSpread(same.map(({ outage }) => outage))!,
      elections: same.filter(({ hasElection }) => hasElection).length,
    }))
    .sort((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind) || a.lengthMs - b.lengthMs);
}
