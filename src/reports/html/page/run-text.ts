import { mark, type Shape } from '../../../base/document/blocks.ts';
import { renderHtmlText } from '../../../base/document/html.ts';
import { formatCount } from '../../../base/text/words.ts';
import type { Activity } from '../../../judge/numbers/activities.ts';
import { findRecoveredAtMs } from '../../../judge/numbers/recovery-time.ts';
import { findLongestOutage } from '../../../judge/verdicts/checks/unavailability.ts';
import { type AnyOutcome, outcomeOrder } from '../../../judge/verdicts/outcomes.ts';
import { defaultSizes } from '../../../model/cluster/mode.ts';
import { formatTime, getLongestOutage } from '../../../model/history/measures/outages.ts';
import type { Window } from '../../../model/history/measures/windows.ts';
import { isSaid } from '../../objectives/omit-repeated.ts';
import { findFaultStartMs } from '../../run/milestones.ts';
import { findingNames, outageLabels } from '../../run/names.ts';
import type { PageData, PageResult, PageRun } from '../page-data.ts';
import { type Child, collapsible, h, list, toElement } from './dom.ts';

export const outcomeMark = (outcome: AnyOutcome, word?: string): Element =>
  toElement(renderHtmlText(mark(outcome, word))[0] as Shape);

/** With the verdict of a watch or an upgrade, or else with the outcome. */
export const resultMark = ({ outcome, word }: PageResult): Element => outcomeMark(outcome, word);

/** "✗ failed 1", "✓ passed 4". */
export const outcomeTotals = (results: readonly PageResult[]) =>
  countResults(results).map(({ outcome, word, times }) => h('span', outcomeMark(outcome, word), ` ${times}`));

/** Counts the results that have the same word, worst first. */
const countResults = (results: readonly PageResult[]) =>
  Array.from(
    Map.groupBy(results, ({ word }) => word),
    ([word, same]) => ({
      outcome: same[0]!.outcome,
      word,
      times: same.length,
    }),
  ).sort((a, b) => outcomeOrder.indexOf(a.outcome) - outcomeOrder.indexOf(b.outcome));

/**
 * Also lists the outcomes that no experiment had. Watches and upgrades have other words, so only their
 * verdicts are listed.
 */
export function tallyResults(results: readonly PageResult[]): ReturnType<typeof countResults> {
  const counted = countResults(results);
  if (counted.some(({ outcome, word }) => word !== outcome)) return counted;
  return outcomeOrder.map(
    (outcome) => counted.find((each) => each.outcome === outcome) ?? { outcome, word: outcome, times: 0 },
  );
}

export type Outage = Pick<Window, 'atMostMs' | 'atLeastMs' | 'ongoing' | 'startMs'>;

/** "writes unavailable". */
export const outageLabel = (activity: Activity) => outageLabels[activity].toLowerCase();

/** The longest outage of any partition; null if it is unknown, 0 ms if there was none. */
export function outageOf(availability: PageRun['produce'] | null): Outage | null {
  if (availability === null || availability.longestMs === null) return null;
  const { atMostMs = 0, atLeastMs = 0 } = findLongestOutage(availability) ?? {};
  const { ongoing, startMs } = getLongestOutage(availability)!;
  return { atMostMs, atLeastMs, ongoing, startMs };
}

/** "13.9 s", "≥ 60 s" for an ongoing outage, "no outage". */
export function outageText(outage: Outage | null): string {
  if (outage === null) return 'unknown';
  if (outage.atMostMs === 0) return 'no outage';
  const { atMostMs, ongoing, startMs = 0 } = outage;
  return formatTime({ ms: atMostMs - startMs, ongoing, startMs });
}

/** "204", "unknown". */
export const findingText = (found: number | null | undefined) =>
  found === null || found === undefined ? 'unknown' : formatCount(found);

export const expectedText = (isExpected: boolean) => (isExpected ? ' (expected)' : '');

/** "204 test records lost (expected)", even if that is 0, and every other finding, such as "3 duplicated". */
export function listFindings(
  safety: Record<string, number | null | undefined>,
  expected: readonly string[],
): string[] {
  return Object.entries(findingNames)
    .filter(([key]) => (key === 'lost' ? key in safety : safety[key] && key !== 'redelivered'))
    .map(([key, finding]) => {
      const found = safety[key];
      const name = key === 'lost' ? `test ${found === 1 ? 'record' : 'records'} ${finding}` : finding;
      return found === null
        ? `${name}: unknown`
        : `${findingText(found)} ${name}${expectedText(expected.includes(key))}`;
    });
}

export const lossCell = (text: string): Child =>
  /^[0–]$/.test(text) ? text : h('b', { class: 'loss' }, text);

/** All times of a page count from this moment, as the steps after the fault do. */
export const originMs = (run: PageRun): number =>
  run.view.change?.beganAtMs ?? (run.faults.length === 0 ? 0 : findFaultStartMs(run));

/** After a fault, it is the end of the recovery: the health check runs later, or before the ISR is full. */
export function findHealthyMs(run: PageRun): number | null {
  if (!run.view.hasCaughtUp || run.healed === null) return null;
  return run.faults.length === 0 ? run.healed.atMs : findRecoveredAtMs(run);
}

export function nameOrigin({ faults, view }: PageRun): string {
  if (view.change) return 'the change began';
  return faults.length === 0 ? 'the run began' : `the ${faults.length > 1 ? 'first ' : ''}fault began`;
}

/** "12.345 s", for a moment in ms since the run began. */
export const timeText = (run: PageRun, ms: number): string => `${((ms - originMs(run)) / 1000).toFixed(3)} s`;

const maxItems = 7;

/** A list whose last items are collapsed if there are many. */
export function shortList(items: readonly Child[]): HTMLElement {
  const facts = { class: 'facts' };
  if (items.length <= maxItems) return list(items, facts);
  const rest = items.slice(maxItems - 1);
  return h(
    'div',
    list(items.slice(0, maxItems - 1), facts),
    collapsible(`and ${rest.length} more`, list(rest, facts)),
  );
}

/** The description of an experiment, for the head of its pages. */
export function descriptionOf({ experiments }: PageData, experiment: string): Child {
  const about = experiments[experiment];
  return about && h('p', { class: 'shows' }, about.shows);
}

/** The part of the page's address after #. */
export const runAddress = ({ index, attempt }: PageResult) => `#/run/${index}.${attempt}`;
export const experimentAddress = (experiment: string) => `#/experiment/${encodeURIComponent(experiment)}`;

/**
 * The command that repeats the run. If the results have not stored it, it has only the options that they
 * show.
 */
export function runCommand(
  { experiment, mode, kafkaVersion, set = [], run, command }: PageResult,
  { program, seed }: Pick<PageData, 'program' | 'seed'>,
): string {
  if (command !== undefined) return `${program} ${command}`;
  return [
    `${program} run ${experiment} --mode ${mode} --kafka ${kafkaVersion}`,
    ...(run === undefined ? [] : [...sizeOptions(run), ...workloadOptions(run)]),
    ...[...set.map((setting) => `--set ${setting}`), `--seed ${run?.seed ?? seed}`],
  ].join(' ');
}

/** The options that differ from the defaults. Repeating what the experiment itself sets is harmless. */
function sizeOptions({ mode, cluster }: PageRun): string[] {
  const roles = { brokers: 'broker', controllers: 'controller', zookeepers: 'zookeeper' } as const;
  return (Object.keys(roles) as (keyof typeof roles)[]).flatMap((option) => {
    const role = roles[option];
    const count = cluster.nodes.filter((node) => node.roles.includes(role)).length;
    const isSetByBrokers = mode === 'kraft-combined' && role === 'controller';
    return count === 0 || count === defaultSizes[option] || isSetByBrokers ? [] : [`--${option} ${count}`];
  });
}

function workloadOptions({ workload: { applications, acks, partitions } }: PageRun): string[] {
  const clients = applications.map(
    ({ client, reads, writes }) =>
      client + (reads === false ? ':producer' : writes === false ? ':consumer' : ''),
  );
  return [
    ...(clients.length === 0 ? [] : [`--client ${clients.join(',')}`]),
    ...(acks === 'all' ? [] : [`--acks ${acks}`]),
    ...(partitions === 3 ? [] : [`--partitions ${partitions}`]),
  ];
}

/** A line does not break between the count of an error and its name. */
export const errorNote = (errors: string): Child =>
  !['none', '–'].includes(errors) &&
  h('small', { class: 'errors' }, errors.replaceAll(/(?<=\d) /g, '\u00a0'));

/** Whether the run says more about the user's system than the probe does. */
export const hasOwnResults = ({ view }: PageRun): boolean => view.answers.length + view.outages.length > 0;

/** In large type. A damage that the `reasons` above have named already is left out. */
export function answerList(run: PageRun | undefined, reasons: readonly string[] = []): Child {
  const answers = (run?.view.answers ?? []).filter(
    ({ text, isHarmed }) => !(isHarmed && isSaid(text, reasons)),
  );
  const items = answers.map(({ subject, text, note, isHarmed }) =>
    h(
      'div',
      h('dt', subject),
      h('dd', h('b', { class: isHarmed ? 'harmed' : '' }, text), note && h('small', note)),
    ),
  );
  return items.length > 0 && h('dl', { class: 'answers' }, ...items);
}
