/** Whether a team's alerts notice the failures that make writes unavailable. It decides `alerts --gate`. */

import type { Outcome } from '../../model/history/checkers/checker.ts';
import type { Run } from '../formats/run-json.ts';
import type { Result } from '../formats/suite-json.ts';
import { getFinalResults } from './outcomes.ts';

/** A failure that stops writes for this long should wake somebody. */
export const noticeableOutageMs = 10_000;

/** An alert that comes later does not help much in an outage. */
const inTimeMs = 5 * 60_000;

export type RunWithAlerts = Run & { alerts: NonNullable<Run['alerts']> };

export interface AlertGate {
  outcome: Outcome;
  /** The runs with a noticeable outage in which the alerts could not be evaluated. */
  unevaluated: Run[];
}

export function decideAlertGate(results: readonly Result[]): AlertGate {
  const noticeable = listRuns(results).filter(isNoticeable);
  const unevaluated = noticeable.filter(({ alerts }) => alerts === null);
  if (listSilentRuns(results).some(isUnnoticed)) return { outcome: 'failed', unevaluated };
  const isProved = noticeable.length > 0 && unevaluated.length === 0;
  return { outcome: isProved ? 'passed' : 'inconclusive', unevaluated };
}

/** A pending alert is enough only if no record was lost: records do not come back by themselves. */
const isUnnoticed = (run: RunWithAlerts): boolean =>
  (getFirstAlertMs(run) ?? Infinity) > inTimeMs || (run.safety.lost ?? 0) > 0;

const listRuns = (results: readonly Result[]): Run[] =>
  getFinalResults(results).flatMap(({ run }) => run ?? []);

/** The runs in which alerts were evaluated, the longest outage of writes first. */
export const listRunsWithAlerts = (results: readonly Result[]): RunWithAlerts[] =>
  listRuns(results)
    .filter((run): run is RunWithAlerts => run.alerts !== null)
    .toSorted((a, b) => (b.produce.longestMs ?? 0) - (a.produce.longestMs ?? 0));

/** Runs that stopped writes for long, and no alert fired before they were over. */
export const listSilentRuns = (results: readonly Result[]): RunWithAlerts[] =>
  listRunsWithAlerts(results).filter((run) => isNoticeable(run) && !hasFired(run));

export const isNoticeable = ({ faults, produce }: Run): boolean =>
  faults.length > 0 && (produce.longestMs ?? 0) >= noticeableOutageMs;

export const hasFired = ({ alerts }: RunWithAlerts): boolean =>
  alerts.rules.some(({ state }) => state === 'fired');

/** After which time an alert would have fired if the failure had lasted; undefined if none would. */
export function getFirstAlertMs({ alerts }: RunWithAlerts): number | undefined {
  const pending = alerts.rules.filter(({ state }) => state === 'pending');
  return pending.length === 0 ? undefined : Math.min(...pending.map(({ afterMs }) => afterMs ?? Infinity));
}
