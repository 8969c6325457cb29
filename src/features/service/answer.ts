/** The answer about a service, in the same words for runs, tests, upgrades and changes. */
import { formatCount, formatDuration, pluralize } from '../../base/text/words.ts';
import type { CheckResult } from '../../judge/extensions/check.ts';
import type { Circumstances } from '../../judge/extensions/context.ts';
import type { Answer } from '../../judge/extensions/view.ts';
import type { OutputDefect } from './events.ts';
import { listGuarantees, listOtherFindings } from './guarantees/index.ts';
import { describeLostInputs } from './guarantees/no-loss.ts';
import type { AffectedInput } from './measure/affected-inputs.ts';
import type { MeasuredService } from './measure/schema.ts';
import { describeResults, isTotal } from './result-kinds.ts';

export function answerService(service: MeasuredService): Omit<Answer, 'subject'> {
  const { inputs, state, lost, late, malformed, duplicated, reordered, aborted, problems } = service;
  if (inputs === 0) return { text: 'not checked, because no input record was written', isHarmed: false };
  const counts: [count: number | null, finding: string][] = [
    [late, 'still missing'],
    [service.deadLettered ?? 0, 'in the dead-letter topic'],
    [malformed, 'malformed in the output'],
    [duplicated, 'duplicated'],
    [service.anyOrder ? 0 : reordered, 'out of order'],
  ];
  const findings = [
    ...(state === 'caught-up' ? [] : [state === 'stuck' ? 'stuck' : 'not caught up']),
    ...(lost ? [describeLostInputs(service)] : []),
    ...listOtherFindings(service),
    ...counts
      .filter(([count]) => count)
      .map(
        ([count, finding], i) =>
          `${formatCount(count!)}${i === 0 && !lost ? ` of ${pluralize(inputs, 'input')}` : ''} ${finding}`,
      ),
    ...(service.lostByKafka ? [`${pluralize(service.lostByKafka, 'input')} lost by Kafka`] : []),
    ...(aborted ? [`${pluralize(aborted, 'aborted input')} processed`] : []),
    ...(state === 'caught-up' && problems?.length
      ? [`your check found ${pluralize(problems.length, 'problem')}`]
      : []),
  ];
  const intact =
    problems === null
      ? (describeIntactResults(service) ?? `${pluralize(inputs, 'input')} processed exactly once`)
      : `your check accepted the output of ${pluralize(inputs, 'input')}`;
  const allowed =
    duplicated > 0 && !service.rewound && service.expect === 'at-least-once'
      ? 'At-least-once processing allows duplicates. '
      : '';
  return {
    text: findings.join(', ') || intact,
    note: `${allowed}The longest ${service.results === 'none' ? 'delay of a commit' : 'pause in the output'} was ${formatDuration(service.silenceMs)}.`,
    isHarmed: findings.length > 0,
  };
}

const labels = { lost: 'First lost', duplicated: 'First duplicated', stuck: 'First waiting' };

/**
 * The first inputs with each result. Numbers have no separators, so that they can be searched for.
 * @param inputs those of the service's first affected inputs that the reader needs
 */
export const nameFirstInputs = (
  service: MeasuredService,
  inputs: readonly AffectedInput[] = service.firstAffected ?? [],
): [label: string, text: string][] =>
  Object.entries(labels).flatMap(([result, label]) => {
    const named = inputs
      .filter((each) => each.result === result && (each.id ?? each.offset) !== undefined)
      .map(({ id, source, offset }) =>
        [id && `id ${id}`, source, offset !== undefined && `offset ${offset}`].filter(Boolean).join(', '),
      );
    if (named.length === 0) return [];
    const total = { lost: service.lost, duplicated: service.duplicated }[result] ?? 0;
    const more = total > named.length ? [`and ${formatCount(total - named.length)} more`] : [];
    return [[label, [...named, ...more].join('; ')]];
  });

/** How each finding begins. A summary has a heading that names the service, and a verdict has none. */
const summaryWords = {
  subject: '',
  unchecked: 'not checked:',
  correct: 'correct in this run:',
  wrong: 'wrong output:',
  stuck: 'stuck: the service',
  behind: 'not caught up:',
  atLeastOnce: 'at least once:',
  reordered: 'out of order:',
  exactlyOnce: (inputs: string): string => `exactly once in this run: ${inputs}`,
};
type Words = typeof summaryWords;

const verdictWords: Words = {
  subject: 'your service ',
  unchecked: 'your service was not checked, because',
  correct: 'the output of your service was correct:',
  wrong: 'the output of your service was wrong:',
  stuck: 'your service',
  behind: 'your service did not catch up:',
  atLeastOnce: 'your service lost no input, but',
  reordered: 'your service changed the order:',
  exactlyOnce: (inputs) => `your service processed ${inputs} exactly once`,
};

/** "your service processed 4,310 inputs exactly once, in any order (no output for up to 2.0 s)". */
export const stateService = (service: MeasuredService): string =>
  `${describeService(service, undefined, undefined, verdictWords)} (${describeWaiting(service)})`;

/**
 * "at least once: 12 of 4,310 inputs appeared in the output twice".
 * @param faultAtMs when the first fault took effect
 */
export function describeService(
  service: MeasuredService,
  faultAtMs?: number,
  fault = 'the fault',
  words: Words = summaryWords,
): string {
  const { lostByKafka, lostSent } = service;
  const ofKafka = `Kafka lost ${pluralize(lostByKafka, 'acknowledged input')}; for the remaining inputs: `;
  const period = lostSent ? describePeriod(lostSent, faultAtMs, fault) : 'not identifiable from a count';
  return `${lostByKafka === 0 ? '' : ofKafka}${describeOutputs(service, period, words)}`;
}

/** @param period when the lost inputs were sent */
function describeOutputs(service: MeasuredService, period: string, words: Words): string {
  const { state, inputs, lost, late, duplicated, maxCopies, reordered, aborted, problems } = service;
  const { malformed, defect, deadLettered, results } = service;
  const stuck = listGuarantees(service, 'broken').find(({ id }) => id === 'no-stuck-partition');
  const others = listOtherFindings(service);
  const ofAll = (some: number) => `${formatCount(some)} of ${pluralize(inputs, 'input')}`;
  if (inputs === 0) return `${words.unchecked} no input record was written`;
  if (state === 'caught-up' && problems !== null && problems.length >= others.length) {
    if (problems.length === 0)
      return `${words.correct} your check function accepts the output of ${pluralize(inputs, 'input')}`;
    const more = problems.length > shownProblems ? [`${problems.length - shownProblems} more`] : [];
    return `${words.wrong} ${[...problems.slice(0, shownProblems), ...more].join('; ')}`;
  }
  const waiting =
    problems === null
      ? `${ofAll(late)} have not ${results === 'none' ? 'been committed' : 'appeared in the output'}`
      : 'the output that your check function expects is missing';
  const pending =
    (problems?.length ?? late) === 0
      ? 'no output is missing, but kafka-chaos did not read the output topic to the end'
      : `${waiting}, but may still arrive`;
  const copies = isTotal(results)
    ? `${ofAll(duplicated)} counted more than once`
    : `${ofAll(duplicated)} appeared in the output ${maxCopies === 2 ? 'twice' : `up to ${maxCopies} times`}`;
  const findings = [
    ...(stuck ? [`${words.stuck} ${stuck.finding}, and ${waiting}`] : []),
    ...(state === 'behind' ? [`${words.behind} ${pending}`] : []),
    ...(defect ? [`${words.wrong} ${ofAll(malformed)} appeared ${defectPhrases[defect]}`] : []),
    ...(lost ? [`${words.subject}${describeLostInputs(service)}, ${period}`] : []),
    ...(deadLettered
      ? [`${ofAll(deadLettered)} went to the dead-letter topic${lost === 0 ? ', none lost' : ''}`]
      : []),
    ...others.map((finding) => `${words.subject}${finding}`),
    ...(duplicated > 0
      ? [lost === 0 && !defect && others.length === 0 ? `${words.atLeastOnce} ${copies}` : copies]
      : []),
    ...(reordered && !service.anyOrder
      ? [
          `${words.reordered} ${ofAll(reordered)} appeared in the output after a later input with the same key`,
        ]
      : []),
    ...(aborted
      ? [
          `${pluralize(aborted, 'input')} of an aborted transaction appeared in the output (set isolation.level=read_committed in the consumer, and check that your library supports it)`,
        ]
      : []),
  ];
  const order = reordered === null ? '' : reordered === 0 ? ', in order for each key' : ', in any order';
  const intact = describeIntactResults(service);
  if (findings.length === 0 && intact !== undefined) return `${words.subject}${intact}`;
  const each = results?.endsWith('-per-input') ? `, with ${describeResults(results)}` : '';
  return findings.join('; ') || `${words.exactlyOnce(pluralize(inputs, 'input'))}${each}${order}`;
}

/** Completes "the service …". @returns undefined if its results can show that it works exactly once */
function describeIntactResults({ results, inputs, hasOtherOutputs }: MeasuredService): string | undefined {
  const all = pluralize(inputs, 'input');
  if (results === 'none') return `committed ${all}; losses and duplicates were not checked`;
  if (results === 'last-per-key') return `kept the last value of each key, after ${all}`;
  if (results === 'count-per-key') return `kept the right count for each key, after ${all}`;
  return hasOtherOutputs && `wrote at least one output for each of ${all}`;
}

const shownProblems = 3;
const defectPhrases: Readonly<Record<OutputDefect, string>> = {
  'empty-value': 'with an empty value',
  'no-id-in-value': 'without their id in the value',
  'no-id-in-key': 'without their id in the key',
};

function describePeriod(
  { fromMs, toMs }: NonNullable<MeasuredService['lostSent']>,
  faultAtMs: number | undefined,
  fault: string,
): string {
  const [from, to] = [fromMs, toMs].map((ms) =>
    faultAtMs === undefined
      ? `${formatDuration(ms)} after the start`
      : `${formatDuration(Math.abs(ms - faultAtMs))} ${ms < faultAtMs ? 'before' : 'after'} ${fault}`,
  );
  return from === to ? `sent ${from}` : `all sent between ${from} and ${to}`;
}

export function listServiceStatements(
  service: MeasuredService,
  { isUsersCluster }: Circumstances,
  hasLimit: (field: string) => boolean = () => false,
): CheckResult[] {
  const { expect, results, violations, lostByKafka } = service;
  const finding = `${describeService(service)} (${describeWaiting(service)})`;
  const check = {
    id: 'service-guarantee',
    title: `Service: ${results === 'none' ? 'keeps consuming' : expect.replaceAll('-', ' ')}`,
    finding,
  };
  const reasons = [stateService(service)];
  if ((violations && !hasLimit('violations')) || (lostByKafka > 0 && !hasLimit('lostByKafka')))
    return [{ ...check, state: 'broken', reasons }];
  if (violations === null) return [{ ...check, state: 'inconclusive', reasons }];
  const state = violations + lostByKafka > 0 || service.deadLettered ? 'not-checked' : 'held';
  // The summary of a watch has the same facts in a row of their own.
  return [{ ...check, state, claims: isUsersCluster ? [] : reasons }];
}

/** While the records for one broker wait, others can still come out, so the delay can exceed the silence. */
export function describeWaiting({ silenceMs, slowestMs = 0, results }: MeasuredService): string {
  if (results === 'none') return `commits overdue for up to ${formatDuration(silenceMs)}`;
  const delay =
    slowestMs > silenceMs + 1_000 ? `, records delayed for up to ${formatDuration(slowestMs)}` : '';
  return `no output for up to ${formatDuration(silenceMs)}${delay}`;
}
