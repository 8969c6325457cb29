/** The causes of a diagnosis as a numbered list: what happened, in which runs, and what to change. */

import { programName } from '../../base/program-name.ts';
import { formatDuration, shortenList } from '../../base/text/words.ts';
import {
  type Cause,
  getSize,
  type Occurrence,
  occursIn,
  type RunCauseKind,
} from '../../judge/diagnosis/cause.ts';
import type { DependentMiss } from '../../judge/diagnosis/diagnose.ts';
import type { Results } from '../../judge/formats/suite-json.ts';
import { toSentence } from '../risks.ts';
import { nameCluster, partyNames } from '../run/names.ts';
import { describeRemark } from '../timeouts/sentences.ts';
import { type Lines, type ShownRun, wordCause } from './cause-wording.ts';
import { describeDependentMiss } from './service-life.ts';
import { findPatchedPath, listSettingLines } from './setting-lines.ts';

export interface WordedCause {
  id: string;
  text: string;
  details: string[];
}

interface Night extends Pick<Results, 'patched' | 'unpatched'> {
  /** Only the final attempts. */
  results: readonly ShownRun[];
}

export function describeCauses(
  causes: readonly Cause[],
  night: Night,
  dependentMisses: readonly DependentMiss[] = [],
): WordedCause[] {
  const changes = causes.map((cause) => cause.changes);
  return causes.map((cause, i) => {
    const [text, ...details] =
      cause.kind === 'risk' ? describeRisk(cause, night) : describeCause(cause, night);
    const settings = listSettingLines(
      cause.changes,
      changes.slice(0, i),
      night.patched ?? [],
      night.unpatched,
    );
    const conditions = dependentMisses
      .filter(
        (miss) =>
          [cause, ...cause.includes].some(({ id }) => miss.causes.includes(id)) && occursIn(cause, miss),
      )
      .flatMap((miss) => describeDependentMiss(miss, night.results));
    return { id: cause.id, text: text!, details: [...details, ...settings, ...conditions] };
  });
}

/** The name of a run in the table, and in the causes. */
export function labelRun(result: ShownRun, all: readonly ShownRun[]): string {
  const hasVariants = new Set(all.map(nameCluster)).size > 1;
  return hasVariants ? `${result.experiment}, ${nameCluster(result)}` : result.experiment;
}

function describeCause(cause: Cause<RunCauseKind>, night: Night): string[] {
  const { harm, kind, client, party, occurrences, includes, remarks } = cause;
  const [title, ...details] = word(cause, night);
  const where = describeWhere(occurrences, night);
  if (harm === 'unjudged') {
    // Runs with the same kind of doubt can have different numbers and error messages.
    const byReason = Map.groupBy(occurrences, (each) => word(cause, night, each)[0]);
    return [...[...byReason].flatMap(([reason, same]) => [reason, describeWhere(same, night)]), ...details];
  }
  if (harm !== 'outage') return [title, where, ...details];
  const outages = `outages of up to ${formatDuration(getSize(cause))} ${where}`;
  return [
    `${client ?? partyNames[party!]}: ${title}`,
    kind === 'hidden-wait' ? `once your topics are fixed, expect ${outages}` : outages,
    ...includes
      .toReversed()
      .map((each) => describeCause(each, night))
      .map(([other, itsOutages]) => `another cause with the same fix is "${other}"; ${itsOutages}`),
    ...details,
    ...remarks.map(describeRemark),
  ];
}

/** The problem of a risk names no more topics than this. */
const namedTopics = 3;

function describeRisk(cause: Cause<'risk'>, night: Night): string[] {
  const { name, problem, command, fragileTopics = [] } = cause.evidence;
  const remedy = toSentence(cause.evidence.remedy);
  const source = `computed from ${findPatchedPath(name, night.patched ?? []) ?? 'your files'} (${name})`;
  const explained = cause.includes
    .flatMap(({ occurrences }) => occurrences)
    .sort((a, b) => b.value! - a.value!);
  const where = describeWhere(explained, night);
  if (cause.harm === 'records') {
    const [worst, ...others] = cause.includes.map((each) => word(each, night)[0]);
    return [worst!, where, ...others, `probable cause, ${source}: ${problem}`, remedy];
  }
  const [worst] = cause.includes;
  const culprit =
    worst?.kind === 'blocking-topic' && fragileTopics.length > namedTopics ? worst.evidence.topic : 'it';
  return [
    problem,
    source,
    ...(worst
      ? [`${culprit} stopped your service for up to ${formatDuration(getSize(worst))} ${where}`]
      : []),
    remedy,
    ...(command === undefined ? [] : [`To see the loss: ${programName} ${command}`]),
  ];
}

const word = (cause: Cause<RunCauseKind>, night: Night, occurrence = cause.occurrences[0]!): Lines =>
  wordCause(cause, { ...findResult(occurrence, night), ...occurrence });

const findResult = ({ index }: Occurrence, { results }: Night): ShownRun =>
  results.find((each) => each.index === index)!;

function describeWhere(occurrences: readonly Occurrence[], night: Night): string {
  const labels = new Set(occurrences.map((each) => labelRun(findResult(each, night), night.results)));
  return `in ${shortenList([...labels].join(', '), 3)}`;
}
