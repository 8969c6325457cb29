/**
 * `summary.md`: a suite on one screen, for a pull request or the summary page of a CI job. The worst runs
 * come first.
 */

import {
  type Block,
  bold,
  type Content,
  list,
  mark,
  paragraph,
  section,
  type Text,
  table,
} from '../../base/document/blocks.ts';
import { renderMarkdown } from '../../base/document/markdown.ts';
import { describeGap } from '../../base/gap.ts';
import { formatUtc, pluralize, shortenList } from '../../base/text/words.ts';
import { type ComparedFolders, isRegression } from '../../judge/analysis/compare/compare.ts';
import { getGateOutcome } from '../../judge/analysis/gate/gate.ts';
import { analyzeTradeoff, comparableSweep } from '../../judge/analysis/tradeoff/recommend.ts';
import { hasSilentLeader } from '../../judge/diagnosis/failover.ts';
import { hasLeftCluster } from '../../judge/extensions/installed.ts';
import { getCircumstances } from '../../judge/extensions/job.ts';
import { findFaultDurationMs } from '../../judge/formats/fault-duration.ts';
import { listMissedRisks } from '../../judge/formats/risks.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result, Results } from '../../judge/formats/suite-json.ts';
import {
  type Activity,
  getAvailability,
  isPerPartition,
  listActivities,
} from '../../judge/numbers/activities.ts';
import {
  describeHealthOutages,
  earlyHealthOutage,
  hasEarlyHealthOutage,
  hasUnjudgedHealthOutage,
  healthLimitAdvice,
  healthOutageLabel,
  noHealthLimit,
} from '../../judge/numbers/health-summary.ts';
import { groupRepeats } from '../../judge/numbers/repeats.ts';
import { isKafkajsWanted, nameRecords } from '../../judge/numbers/test-records.ts';
import { listBlindSpots } from '../../judge/verdicts/objectives/limits.ts';
import {
  formatOutcomeCounts,
  getFinalResults,
  isFinalAttempt,
  isSingleExperiment,
  nameVariant,
  sortWorstFirst,
} from '../../judge/verdicts/outcomes.ts';
import { explainOutcome } from '../../judge/verdicts/reasons.ts';
import { formatOutageOfPartitions, groupOutages } from '../../model/history/measures/outages.ts';
import { showClients } from '../clients.ts';
import { listWorsened } from '../compare/worsened.ts';
import { listLeadingColumns } from '../figures.ts';
import {
  aboutRecovery,
  countErrorsPerRun,
  formatErrors,
  hasKafkaFault,
  listRemarks,
} from '../impact/figures.ts';
import { answerNight, type HasFile } from '../objectives/answer.ts';
import { showAnswer } from '../objectives/text.ts';
import { answerRisks, showRisks } from '../risks.ts';
import { nameCluster, outageLabels } from '../run/names.ts';
import { describeClientOutages, warnOfSilentLeader } from '../run/probe-timeout.ts';
import { findOnlyVerdict, findVerdictWord, nameResult } from '../run/verdict-word.ts';
import { listSuiteSections } from '../sections.ts';
import {
  formatOutages,
  formatOutcomes,
  formatRecoveries,
  formatTotal,
  selectMeasured,
  sortServiceFirst,
} from '../tables.ts';
import { showTradeoff } from '../tradeoff/text.ts';
import { describeTime } from './time-spent.ts';

function nameGateOutcome(compared: ComparedFolders): string {
  const passed = compared.cells.length === 0 ? 'no baseline yet' : '✅ no regression found';
  const failed = isRegression(compared) ? '❌ regression' : '❌ new failures';
  return { passed, failed, inconclusive: '❔ incomplete' }[getGateOutcome(compared)];
}

/** @param compared the suite and earlier results */
export function summaryMd(suite: Results, compared?: ComparedFolders, hasFile?: HasFile): string {
  const { what, startedAt, seed, parallel, results, assessment } = suite;
  const { length: missed } = listMissedRisks(assessment);
  const answer = answerNight(suite, compared, hasFile);
  const risks = assessment && !answer && showRisks(answerRisks(assessment), 'markdown');
  const last = getFinalResults(results);
  const retries = results.length - last.length;
  const time = describeTime(results);

  const gate = compared ? `${nameGateOutcome(compared)}; ` : '';
  const showsRuns = answer === undefined || isSingleExperiment(suite);
  // The answer counts an experiment once, however often it was repeated.
  const counted =
    answer && answer.rows.length < last.length
      ? ` in ${last.length} runs of ${pluralize(answer.rows.length, 'experiment')}`
      : '';
  const { before, after } = listSuiteSections(suite, 'markdown');
  const title = `kafka-chaos ${shortenList(what)}: ${missed > 0 ? `❌ ${pluralize(missed, 'risk')}; ` : ''}${gate}${findOnlyVerdict(results) ?? formatOutcomeCounts(results) + counted}`;
  const [ofGate, ...changes] = compared === undefined || answer ? [] : listWorsened(compared);
  const content = [
    `${formatUtc(startedAt)}, seed ${seed}${parallel > 1 ? `, ${parallel} runs in parallel` : ''}.${time === '' ? '' : ` ${time}.`}`,
    retries > 0 && `${pluralize(retries, 'inconclusive run')} ${retries === 1 ? 'was' : 'were'} retried.`,
    missed > 0 && risks,
    ofGate && [paragraph(bold(ofGate)), list(changes)],
    answer && showAnswer(answer),
    before,
    showsRuns && showRuns(suite),
    missed === 0 && risks,
    showsRuns && showClients(results),
    after,
  ];
  return renderMarkdown(section(title, content));
}

function showRuns(suite: Results): Content {
  const last = getFinalResults(suite.results);
  const runs = listRuns(last);
  const repeats = groupRepeats(sortWorstFirst(last));
  const problems = explainProblems(sortWorstFirst(suite.results));
  const sweep = comparableSweep(suite);
  const content = [
    tabulateRuns(repeats),
    repeats.map(describeRemarks),
    runs.some(hasKafkaFault) && aboutRecovery,
    last.some((result) => findFaultDurationMs(result) !== undefined) && aboutFaultDuration,
    last.map(
      (each) =>
        each.run &&
        hasEarlyHealthOutage(each.run) &&
        `${each.experiment} ${nameVariant(each)}: ${earlyHealthOutage}.`,
    ),
    runs.some((run) => hasUnjudgedHealthOutage(run, getCircumstances(run))) &&
      `${healthOutageLabel}: ${noHealthLimit}; ${healthLimitAdvice}.`,
    explainSilentLeaders(repeats),
    repeats.some(({ length }) => length > 1) && aboutRepeats,
    runs.some(({ faults }) => faults.length > 1) && aboutSeveralFaults,
  ];
  return [
    [
      ...new Set(
        runs.flatMap((run) => [...listBlindSpots(run), ...(run.decision?.notChecked ?? [])]).map(describeGap),
      ),
    ],
    section('Runs that did not pass', list(problems)),
    sweep && showTradeoff(analyzeTradeoff(suite, sweep)),
    problems.length > 0 || sweep ? section('Runs', content) : content,
  ];
}

const aboutFaultDuration =
  'fault:forMs sets the duration of the fault. Checks that were written for a different duration are skipped, so they cannot fail the run. junit.xml lists them for each run.';

const aboutRepeats =
  'Repeated runs share a row, which shows the median and, in parentheses, its 95 % confidence interval (the minimum and maximum if there are fewer than six runs). Inconclusive runs are excluded from the median and the interval. Errors are counted per run, and records are totals over the repeated runs.';

const aboutSeveralFaults =
  'In runs with several faults, the table shows the longest outage after any fault, and the recovery from the last fault.';

const listRuns = (results: readonly Result[]) => results.flatMap(({ run }) => run ?? []);

const nameExperiment = ({ experiment, set = [] }: Result) => [experiment, ...set].join(' ');

function describeRemarks(repeats: readonly Result[]): string[] {
  const [first] = repeats as [Result];
  return listRemarks(selectMeasured(listRuns(repeats))).map(
    (remark) => `${nameExperiment(first)}, ${nameCluster(first)}: ${remark}.`,
  );
}

/** Marks the outages that are longer for clients with default settings. */
const footnoteSign = '†';

function explainSilentLeaders(repeats: readonly Result[][]): Content {
  const affected = repeats
    .map((results) => ({ first: results[0]!, runs: selectMeasured(listRuns(results)) }))
    .filter(({ runs }) => runs.some(hasSilentLeader));
  if (affected.length === 0) return [];
  const outages = affected.flatMap(({ first, runs }) =>
    describeClientOutages(runs).map((text) => `${nameExperiment(first)}, ${nameCluster(first)}: ${text}`),
  );
  const warning = warnOfSilentLeader(affected.flatMap(({ runs }) => runs.filter(hasSilentLeader)));
  return [`${footnoteSign} ${warning}`, list(outages)];
}

function tabulateRuns(repeats: readonly Result[][]): Block {
  const always = ['writes', 'reads'] as const;
  const runs = listRuns(repeats.flat());
  const activities = sortServiceFirst([...always, ...listActivities(runs, always)]).filter(
    (activity) => activity !== 'kafkajs group' || runs.some(isKafkajsWanted),
  );
  const leading = listLeadingColumns(runs);
  const records = nameRecords(runs);
  const heads = [
    ...['', 'Experiment', 'Cluster'],
    ...leading.map(([head]) => head),
    ...activities.map((activity) => outageLabels[activity]),
    ...['Recovery', 'Producer errors', `${records} acknowledged`, `${records} lost`],
  ];
  const rows = repeats.map((results) => {
    const [first] = results as [Result];
    const runs = listRuns(results);
    const footnote = selectMeasured(runs).some(hasSilentLeader) ? ` ${footnoteSign}` : '';
    const numbers = [
      ...leading.map(([, format]) => format(runs)),
      ...activities.map(
        (activity) =>
          `${tellApart(runs, activity) ?? formatOutages(runs, activity)}${activity === 'writes' ? footnote : ''}`,
      ),
      formatRecoveries(runs),
      runs.some(hasLeftCluster) ? '–' : formatErrors(countErrorsPerRun(selectMeasured(runs)), 3),
      formatTotal(runs, 'acknowledged'),
      formatTotal(runs, 'lost'),
    ];
    return [
      mark(first.outcome, (results.length === 1 && findVerdictWord(first)) || formatOutcomes(results)),
      nameExperiment(first),
      nameCluster(first),
      ...(runs.length === 0 ? numbers.map(() => '–') : numbers),
    ];
  });
  return table({ heads, rows });
}

/** "22.0 s on 1 of 3 partitions, 8.1 s on 2"; undefined if they do not differ, or for repeated runs. */
function tellApart([run, ...repeats]: readonly Run[], activity: Activity): string | undefined {
  const availability = run && getAvailability(run, activity);
  if (!availability || repeats.length > 0) return undefined;
  if (activity === 'the service') return describeHealthOutages(availability);
  if (!isPerPartition(activity)) return undefined;
  return groupOutages(availability).length > 1 ? formatOutageOfPartitions(availability) : undefined;
}

/** Why runs did not pass, inconclusive runs that were retried included. */
const explainProblems = (results: readonly Result[]): Text[] =>
  results
    .filter(({ outcome }) => outcome !== 'passed')
    .map((result) => [
      bold(`${result.experiment} ${nameVariant(result)}`),
      ` ${nameResult(result)}${isFinalAttempt(result, results) ? '' : ', retried'}: ${explainOutcome(result) || 'unknown reason'}`,
    ]);
