/** `summary.md`: a suite on one screen, for a pull request or the summary page of a CI job. The worst runs come first. */
import type { ComparedFolders } from '../analysis/compare/compare.ts';
import { formatOutageOfPartitions, groupOutages } from '../results/outages.ts';
import {
  explainOutcome,
  formatOutcomeCounts,
  getFinalResults,
  isFinalAttempt,
  nameVariant,
  sortWorstFirst,
} from '../results/outcomes.ts';
import { groupRepeats } from '../results/repeats.ts';
import type { Result, Results } from '../results/results.ts';
import type { Run } from '../results/run-json.ts';
import { getServiceAvailability, isPerPartition, listServices, type Service } from '../results/services.ts';
import { escapeMarkdown } from '../text/markup.ts';
import { markdownTable } from '../text/table.ts';
import { formatUtc, pluralize, shortenList } from '../text/words.ts';
import { alertTables } from './alerts.ts';
import { clientTables } from './clients.ts';
import { nameCluster, outageLabels } from './run-names.ts';
import { formatOutages, formatOutcomes, formatStep, formatTotal } from './tables.ts';
import { describeTime } from './time-spent.ts';
import { sweepMarkdown } from './tradeoff-text.ts';
import { findOnlyVerdict, findVerdictWord, nameResult } from './verdict-word.ts';
import { listWorsened } from './worsened.ts';

const signs = { passed: '✅', failed: '❌', inconclusive: '❔', 'not run': '⏹️' } as const;

/** @param compared the suite and earlier results */
export function summaryMd(suite: Results, compared?: ComparedFolders): string {
  const { what, startedAt, seed, parallel, results } = suite;
  const last = getFinalResults(results);
  const retries = results.length - last.length;
  const repeats = groupRepeats(sortWorstFirst(last));
  const time = describeTime(results);
  const reasons = explainProblems(sortWorstFirst(results));
  const sweep = sweepMarkdown(suite);
  const parts = [
    `# kafka-chaos ${escapeMarkdown(shortenList(what))}: ${findOnlyVerdict(results) ?? formatOutcomeCounts(results)}`,
    `${formatUtc(startedAt)}, seed ${seed}${parallel > 1 ? `, ${parallel} runs in parallel` : ''}.${time === '' ? '' : ` ${time}.`}`,
    ...(retries === 0
      ? []
      : [`${pluralize(retries, 'inconclusive run')} ${retries === 1 ? 'was' : 'were'} retried.`]),
    ...(compared === undefined ? [] : worsenedMd(compared)),
    ...reasons,
    ...sweep,
    ...(reasons.length > 0 && sweep.length === 0 ? ['## Runs'] : []),
    runsTable(repeats),
    ...(repeats.some(({ length }) => length > 1) ? [aboutRepeats] : []),
    ...(last.some(({ run }) => run !== undefined && run.faults.length > 1) ? [aboutSeveralFaults] : []),
    ...[...clientTables(results), ...alertTables(results)].flatMap((table) => [
      `## ${table.title}`,
      ...(table.notes ?? []),
      markdownTable(table),
    ]),
  ];
  return `${parts.join('\n\n')}\n`;
}

function worsenedMd(compared: ComparedFolders): string[] {
  const [answer, ...others] = listWorsened(compared).map(escapeMarkdown);
  if (answer === undefined) return [];
  return [`**${answer}**`, ...(others.length === 0 ? [] : [others.map((line) => `- ${line}`).join('\n')])];
}

const aboutRepeats =
  'Repeated runs share a row: the median, and in parentheses its 95 % confidence interval (with fewer than six runs: the smallest and the largest value). Inconclusive runs are left out of both. Acknowledged and lost records are totals.';

const aboutSeveralFaults =
  'In runs with several faults, an outage is the longest after any of them, and "Full ISR after" counts from the first.';

function runsTable(repeats: readonly Result[][]): string {
  const always = ['writes', 'reads'] as const;
  const runs = repeats.flat().flatMap(({ run }) => run ?? []);
  const services = [...always, ...listServices(runs, always)];
  const heads = [
    ...['', 'Experiment', 'Cluster'],
    ...services.map((service) => outageLabels[service]),
    ...['Full ISR after', 'Acknowledged', 'Lost'],
  ];
  const rows = repeats.map((results) => {
    const [first] = results as [Result];
    const runs = results.flatMap(({ run }) => run ?? []);
    const numbers = [
      ...services.map((service) => tellApart(runs, service) ?? formatOutages(runs, service)),
      formatStep(runs, 'fullIsrMs'),
      formatTotal(runs, 'acknowledged'),
      formatTotal(runs, 'lost'),
    ];
    return [
      `${signs[first.outcome]} ${(results.length === 1 && findVerdictWord(first)) || formatOutcomes(results)}`,
      [first.experiment, ...(first.set ?? [])].join(' '),
      nameCluster(first),
      ...(runs.length === 0 ? numbers.map(() => '–') : numbers),
    ];
  });
  return markdownTable({ heads, rows });
}

/** "22.0 s on 1 of 3 partitions, 8.1 s on 2"; undefined if they do not differ, or for repeated runs. */
function tellApart([run, ...repeats]: readonly Run[], service: Service): string | undefined {
  const availability = run && getServiceAvailability(run, service);
  if (!availability || repeats.length > 0 || !isPerPartition(service)) return undefined;
  return groupOutages(availability).length > 1 ? formatOutageOfPartitions(availability) : undefined;
}

/** Why runs did not pass, inconclusive runs that were retried included. */
function explainProblems(results: readonly Result[]): string[] {
  const notPassed = results.filter(({ outcome }) => outcome !== 'passed');
  if (notPassed.length === 0) return [];
  const lines = notPassed.map((result) => {
    const outcome = isFinalAttempt(result, results) ? nameResult(result) : `${nameResult(result)}, retried`;
    const run = `${result.experiment} ${nameVariant(result)}`;
    const reason = escapeMarkdown(explainOutcome(result) || 'unknown reason');
    return `- **${escapeMarkdown(run)}** ${outcome}: ${reason}`;
  });
  return ['## Runs that did not pass', lines.join('\n')];
}
