/** Whether a team's alerts notice the failures that make writes unavailable. It decides `alerts --gate`. */

import { min } from 'd3-array';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { getFinalResults } from '../../judge/verdicts/outcomes.ts';
import type { Outcome } from '../../model/history/checkers/checker.ts';

/** A failure that stops writes for this long should wake somebody. */
export const noticeableOutageMs = 10_000;

/** An alert that comes later does not help much in an outage. */
const inTimeMs = 5 * 60_000;

export type RunWithAlerts = Run & { alerts: NonNullable<Run['alerts']> };

/** In these states, it is not known whether a lasting failure would fire the alert. */
export const doubtfulStates = ['uncertain', 'late'] as const;

type PredictedStates = readonly ('pending' | (typeof doubtfulStates)[number])[];

export interface AlertGate {
  outcome: Outcome;
  /** The runs with a noticeable outage in which the alerts could not be evaluated. */
  unevaluated: Run[];
  /** The runs in which only an alert that may never fire would be in time. */
  uncertain: Run[];
}

export function decideAlertGate(results: readonly Result[]): AlertGate {
  const noticeable = listRuns(results).filter(isNoticeable);
  const unevaluated = noticeable.filter(({ alerts }) => alerts === null);
  const unnoticed = listSilentRuns(results).filter((run) => !isInTime(run, ['pending']));
  const uncertain = unnoticed.filter((run) => isInTime(run, doubtfulStates));
  if (unnoticed.length > uncertain.length) return { outcome: 'failed', unevaluated, uncertain };
  const isProved = noticeable.length > 0 && unevaluated.length + uncertain.length === 0;
  return { outcome: isProved ? 'passed' : 'inconclusive', unevaluated, uncertain };
}

/** A predicted alert is enough only if no record was lost: records do not come back by themselves. */
const isInTime = (run: RunWithAlerts, states: PredictedStates): boolean =>
  (getFirstAlertMs(run, states) ?? Infinity) <= inTimeMs && !run.safety.lost;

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
export function getFirstAlertMs(
  { alerts }: RunWithAlerts,
  wanted: PredictedStates = ['pending'],
): number | undefined {
  const pending = alerts.rules.filter(({ state }) => wanted.some((each) => each === state));
  return min(pending, ({ afterMs }) => afterMs ?? Infinity);
}
