import type { Gap } from '../../../base/gap.ts';
import { formatDuration } from '../../../base/text/words.ts';
import { askFeatures, splitMeasure } from '../../extensions/installed.ts';
import { findJob, getCircumstances } from '../../extensions/job.ts';
import { findLimit } from '../../formats/find-limit.ts';
import type { Objectives } from '../../formats/objectives.ts';
import type { MeasuredRun } from '../../formats/run-json.ts';
import { getPollingErrorMs } from '../../numbers/fragile-topics.ts';
import {
  findAvailability,
  getThresholdMs,
  getTraits,
  getValue,
  isDuration,
  listNeverReached,
  type Measure,
} from '../../numbers/measures.ts';
import { listMetrics, type Metric } from '../../numbers/metrics.ts';
import { addImpliedLimits } from './implied-limits.ts';

/** Earlier versions of `upgrade` and `watch` stored only their limit. */
export function findObjectives(run: MeasuredRun): Objectives | undefined {
  if (run.objectives !== undefined || findJob(run) === undefined) return run.objectives;
  const clients = run.workload.applications.map(({ client }) => client);
  return {
    maxOutageMs: getCircumstances(run).maxOutageMs,
    limits: {},
    clients,
    forcesOutage: false,
    accepted: [],
  };
}

export const findSibling = (measure: Measure, field: string): Measure =>
  `${splitMeasure(measure).part}.${field}` as Measure;

/** The measure that `max-outage` limits for this metric. */
export const findWholeOutage = ({ measure, wholeOutage }: Metric): Measure =>
  wholeOutage === undefined ? measure : findSibling(measure, wholeOutage);

/** The outages of Kafka, of the team's client libraries, and of its service. */
export function listJudgedOutages(run: MeasuredRun, objectives = findObjectives(run)): Metric[] {
  const { expectedOutages = [] } = getCircumstances(run);
  return listMetrics(run)
    .filter(({ party, owner = '' }) => (party === 'clients' ? objectives?.clients.includes(owner) : party))
    .filter(({ measure }) => findAvailability(run, measure) !== null)
    .filter(({ measure }) => !expectedOutages.some((each) => each.measure === measure))
    .map(({ wholeOutage, ...metric }) =>
      wholeOutage === undefined ? metric : { ...metric, measure: findSibling(metric.measure, wholeOutage) },
    );
}

/** The limit of each measure that applies to the run. */
export function listLimits(run: MeasuredRun, objectives = findObjectives(run)): Map<Measure, number> {
  const limits = new Map<Measure, number>();
  if (objectives === undefined) return limits;
  const parties = new Map(listJudgedOutages(run, objectives).map(({ measure, party }) => [measure, party]));
  const accepted = [...objectives.accepted, { limits: getCircumstances(run).limits ?? {} }];
  const named = [objectives, ...accepted].flatMap((each) => Object.keys(each.limits) as Measure[]);
  for (const measure of [...parties.keys(), ...named.filter((each) => isMeasured(run, each))]) {
    const limit = findLimit({ ...objectives, accepted }, run.experiment, parties.get(measure), measure);
    if (limit !== undefined) limits.set(measure, limit);
  }
  addImpliedLimits(run, listJudgedOutages(run, objectives), limits);
  raiseWholeOutages(run, limits);
  if (objectives.forcesOutage)
    for (const { measure, party } of [...listMetrics(run), ...listJudgedOutages(run, objectives)])
      if (party) limits.delete(measure);
  return new Map([...raiseTotals(run, limits), ...limits]);
}

/** A whole outage may last at least as long as its part may. */
function raiseWholeOutages(run: MeasuredRun, limits: Map<Measure, number>): void {
  for (const { measure, wholeOutage } of listMetrics(run)) {
    if (wholeOutage === undefined) continue;
    const whole = findSibling(measure, wholeOutage);
    if (limits.has(whole)) limits.set(whole, Math.max(limits.get(whole)!, limits.get(measure) ?? 0));
  }
}

function isMeasured(run: MeasuredRun, measure: Measure): boolean {
  // The time since a fault would include all later steps of a planned change.
  if (findJob(run) && getTraits(measure).needsFault) return false;
  if (getTraits(measure).isNeededByLimit && run[splitMeasure(measure).part as keyof MeasuredRun]) return true;
  return getValue(run, measure) !== null || listNeverReached(run).includes(measure);
}

/** Violations that have a limit of their own must not fail the run through their total. */
function raiseTotals(run: MeasuredRun, limits: ReadonlyMap<Measure, number>): Map<Measure, number> {
  const totals = new Map<Measure, number>();
  for (const { measure, total } of listMetrics(run)) {
    const count = getValue(run, measure);
    if (total === undefined || !count || !limits.has(measure)) continue;
    const sum = findSibling(measure, total);
    totals.set(sum, (totals.get(sum) ?? 0) + count);
  }
  return totals;
}

/** The default timeouts of every known library explain less than this. */
const longestUsualOutageMs = 175_000;

/** The highest limit of any duration. */
export function getLongestAllowedMs(objectives: Objectives): number {
  const limitsMs = [objectives, ...objectives.accepted].flatMap(({ maxOutageMs = 0, limits }) => [
    maxOutageMs,
    ...Object.entries(limits).flatMap(([measure, limit]) => (isDuration(measure) ? limit : [])),
  ]);
  const isOpen = objectives.isLimitedByTimeouts && !objectives.forcesOutage;
  return Math.max(...limitsMs, isOpen ? longestUsualOutageMs : 0);
}

/** What the objectives ask for, and the run could not check. */
export function listUncheckedObjectives(run: MeasuredRun): Gap[] {
  const limits = listLimits(run);
  const unmeasured = Object.keys({ ...run.objectives?.limits, ...getCircumstances(run).limits })
    .filter((measure) => !limits.has(measure as Measure))
    .map((measure) => ({ subject: `your limit for ${measure}`, reason: 'this run does not measure it' }));
  return [...listBlindSpots(run), ...unmeasured];
}

/** The same without limits by name, which another run of a suite may measure. */
export function listBlindSpots(run: MeasuredRun): Gap[] {
  const limits = listLimits(run);
  const tooShort = listJudgedOutages(run).flatMap(({ measure, label }) => {
    const noticedMs =
      measure === 'topics.longestOutageMs' ? getPollingErrorMs(run) : getThresholdMs(run, measure);
    if (noticedMs <= (limits.get(measure) ?? Infinity)) return [];
    return {
      subject: `outages under ${formatDuration(noticedMs)} (${label})`,
      reason: 'the requests of kafka-chaos were too far apart to notice them',
    };
  });
  const unjudged = (getCircumstances(run).expectedOutages ?? [])
    .filter(({ measure }) => run.objectives?.maxOutageMs !== undefined && !limits.has(measure as Measure))
    .map(({ measure, ...gap }) => gap);
  const ofFeatures = askFeatures(run, (feature, result) => feature.gaps?.(result, run));
  return [...ofFeatures, ...(run.objectives?.notChecked ?? []), ...tooShort, ...unjudged];
}
