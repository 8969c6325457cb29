import { joinWithAnd, pluralize, shortenList } from '../../../base/text/words.ts';
import { describeReplication } from '../../../model/cluster/min-isr.ts';
import { merge, toSpan } from '../../../model/history/measures/time.ts';
import type { Window } from '../../../model/history/measures/windows.ts';
import { type Check, type CheckResult, type Judgement, weighEvidence } from '../../extensions/check.ts';
import { askFeatures, splitMeasure } from '../../extensions/installed.ts';
import type { JudgedExpectation, MeasuredRun, Run, UndecidedRun } from '../../formats/run-json.ts';
import { formatBound, formatMeasured } from '../../numbers/format-measure.ts';
import { listFragileTopics, nameTopics } from '../../numbers/fragile-topics.ts';
import { describeViolation, findViolation, repeatsClients } from '../../numbers/guarantees.ts';
import type { Measure } from '../../numbers/measures.ts';
import { listMetrics } from '../../numbers/metrics.ts';
import { explainMachineLimit } from '../../numbers/strain.ts';
import { addTestTopic, nameExpectation } from '../../numbers/test-records.ts';
import {
  findShortage,
  listUnavailableUntilHealed,
  type Shortage,
  type Unavailable,
} from '../../numbers/until-healed.ts';
import { findDisturbance } from '../doubts.ts';
import { identifyExpectation } from '../expectations.ts';
import { describeDoubt, getDoubt, getRemedy } from './explain-doubt.ts';
import { isRecoveryJudged } from './whole-cluster/replicas.ts';

export const experimentChecks: readonly Check[] = [
  { id: 'undisturbed', title: 'Nothing disturbed the run', judge: checkUndisturbed },
  {
    id: 'expectations',
    title: 'The checks of the experiment passed',
    judge: (run) => run.expectations.map((each) => checkExpected(each, run)),
  },
];

function checkUndisturbed(run: UndecidedRun): Judgement {
  const { troubles, noiseBeforeFault } = run.harness;
  // A step that fails because its node has crashed adds nothing to the crash.
  const hasCrashed = troubles.some(({ task }) => task === 'crash');
  const doubts = [
    ...explainMachineLimit(run),
    ...troubles.filter((each) => !hasCrashed && !isJudgedElsewhere(each, run)).map(({ what }) => what),
    ...(noiseBeforeFault.length === 0 ? [] : [describeNoise(noiseBeforeFault)]),
  ];
  const disturbance = findDisturbance(run);
  const remedy = disturbance && getRemedy(run, disturbance.kind);
  return { ...weighEvidence([], doubts), finding: doubts.join('; ') || 'yes', remedy };
}

/** The checks of the whole cluster say more about these troubles. */
const isJudgedElsewhere = ({ task }: { task?: string | undefined }, run: MeasuredRun): boolean =>
  task === 'crash' || (task === 'recovery' && isRecoveryJudged(run));

function checkExpected(expectation: JudgedExpectation, run: UndecidedRun): CheckResult {
  const { name: title, outcome, measured } = expectation;
  const id = identifyExpectation(expectation, run) ?? title;
  if (outcome === 'passed') return { id, title, state: 'held', finding: 'yes' };
  const finding = explainUnmet(expectation, run);
  if (outcome === 'failed')
    return {
      id,
      title,
      state: 'broken',
      finding,
      reasons: repeatsClients(expectation, run) ? [] : [finding],
    };

  const { troubles, noiseBeforeFault } = run.harness;
  // What broke the run off explains all that was not measured.
  const isBrokenOff =
    troubles.some((each) => each.task === 'environment' || isJudgedElsewhere(each, run)) ||
    explainMachineLimit(run).length > 0;
  const isInexact = measured !== null && troubles.length + noiseBeforeFault.length === 0;
  const doubt = isInexact && describeDoubt(run, getDoubt(run, expectation));
  return { id, title, state: 'inconclusive', finding, reasons: isBrokenOff ? [] : [finding], ...doubt };
}

/** In the words of the feature that measured it, or else with its number. */
export function explainUnmet(expectation: JudgedExpectation, run: UndecidedRun): string {
  const finding = findViolation(expectation);
  const owner = finding && listMetrics(run).find(({ measure }) => measure === expectation.measure)?.owner;
  const violation = finding && describeViolation(finding, expectation.measured!, owner);
  if (violation) return finding === 'lost' ? violation : addTestTopic(violation, run);
  const explainWeakness = weaknesses[expectation.measure as Measure];
  if (explainWeakness !== undefined && expectation.measured) return explainWeakness(run);
  const { part, field } = splitMeasure(expectation.measure);
  const [explanation] = askFeatures(run, (feature, result, name) =>
    name === part ? feature.explainUnmet?.(result, { name: expectation.name, field }) : undefined,
  );
  return (
    explanation ??
    describeExpectation({ ...expectation, name: nameExpectation(expectation, run) }, run.errors)
  );
}

/** Outages of several partitions at the same time count once. */
function describeNoise(windows: readonly Window[]): string {
  const outages = merge(windows.map(toSpan));
  return `the test machine was too busy: ${pluralize(outages.length, 'outage')} before any fault`;
}

/**
 * "writes continue: measured 1.6 s, expected ≤ 1.0 s".
 * @param errors of the run, which can explain why an expected error is missing
 */
export function describeExpectation(
  { name, measure, bound, measured, startMs, outcome }: JudgedExpectation,
  { CONNECTION_CLOSED: closed = 0 }: Run['errors'] = {},
): string {
  const expected = `expected ${formatBound(measure, bound).replace(/^= /, '')}`;
  if (measured === null)
    return `${name}: ${outcome === 'failed' ? 'did not happen' : 'not measured'}, ${expected}`;
  const { part, field: error } = splitMeasure(measure);
  if (part !== 'errors')
    return `${name}: measured ${formatMeasured(measure, measured, startMs)}, ${expected}`;
  // A busy broker can close its connections before it answers with the error.
  const instead =
    measured === 0 && closed > 0 ? `; ${closed} failed because the broker closed the connection` : '';
  return `${name}: ${pluralize(measured, 'write')} failed with ${error}, ${expected}${instead}`;
}

/** Names the weakness of a cluster that is behind a count. */
export const weaknesses: Partial<Record<Measure, (run: MeasuredRun) => string>> = {
  'topics.unwritable': (run) =>
    Array.from(
      Map.groupBy(listFragileTopics(run), describeReplication),
      ([cause, same]) => `${nameTopics(same, run)} cannot be written to while a broker is down (${cause})`,
    ).join('; '),
  'risks.triggered': ({ objectives }) =>
    `your own cluster does not survive this failure (${objectives?.risks?.triggered.join(', ')})`,
  'outages.untilHealed': (run) =>
    `${nameAll(listUnavailableUntilHealed(run))} stayed unavailable until the fault was healed${explainShortage(findShortage(run))}`,
};

const nameAll = (all: readonly Unavailable[]): string =>
  all.length > 5 ? shortenList(all.map(nameUnavailable).join(', ')) : joinWithAnd(all.map(nameUnavailable));

const nameUnavailable = ({ kind, topic }: Unavailable): string =>
  ({ writes: 'writes', reads: 'reads', admin: 'admin requests', topic: `topic ${topic}` })[kind];

function explainShortage(shortage: Shortage | undefined): string {
  if (shortage === undefined) return '';
  if (shortage.of === 'replicas') return ` (${describeReplication(shortage)})`;
  const { of, lost, all } = shortage;
  return of === 'voters'
    ? `, because the quorum has no majority without ${lost} of its ${all} members`
    : `; ${lost} of ${all} brokers were down`;
}
