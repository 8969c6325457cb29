/** The paragraphs of `recommend` for a set of timeouts. */

import { terminalTable } from '../../base/text/table.ts';
import { formatDuration, indent, pluralize, wrapParagraph } from '../../base/text/words.ts';
import { type Advice, coversAllFailures } from '../../judge/analysis/timeouts/advise.ts';
import type { Setting, Situation } from '../../judge/analysis/timeouts/situation.ts';
import { formatChanges, type Syntax } from './lines.ts';

export function formatAdvice(
  advice: Advice,
  situation: Situation,
  maxOutageMs: number,
  syntax: Syntax,
): string[] {
  const { changes } = advice;
  const objective = `to keep ${coversAllFailures(advice) ? 'outages' : 'the other outages'} within ${formatDuration(maxOutageMs)}`;
  const action =
    changes.length === 0 ? 'No change is needed' : `Change ${pluralize(changes.length, 'setting')}`;
  return [
    ...explainUnlimited(advice, situation),
    ...explainKept(advice),
    `${action} ${objective}.\n${describeSituation(situation)}`,
    formatOutages(advice, changes.length === 0 ? undefined : 'with the changes'),
    ...formatChanges(changes, syntax),
  ];
}

/** @param maxOutageMs is missing if the user has not chosen an objective yet */
export function formatLimit(best: Advice, situation: Situation, maxOutageMs: number | undefined): string[] {
  const { failure, advisedMs } = best.outages.toSorted((a, b) => b.advisedMs - a.advisedMs)[0]!;
  const headline =
    maxOutageMs === undefined
      ? 'Timeouts depend on each other, and on the longest outage that you accept'
      : `No set of timeouts is sure to keep every outage within ${formatDuration(maxOutageMs)}`;
  return [
    `${headline}.\n${describeSituation(situation)}`,
    ...explainUnlimited(best, situation),
    ...explainKept(best),
    formatOutages(best, 'at best'),
    wrapParagraph(
      `${coversAllFailures(best) ? 'The' : 'Among these failures, the'} outage is longest if ${failure.title}: ${failure.limit}. To get the settings, specify --max-outage ${advisedMs / 1_000}s or more.`,
    ),
  ];
}

/** The answer for one setting that the user has asked about. */
export function describeSetting({ role, name, current }: Setting, advice: Advice): string {
  const subject = `${name} of ${role === 'zookeeper' ? 'ZooKeeper' : `${role}s`}`;
  if (!advice.isMet) return `${subject} is ${current} now.`;
  const change = advice.changes.find((each) => each.role === role && each.name === name);
  return change === undefined ? `Keep ${subject} at ${current}.` : `Set ${subject} to ${change.value}.`;
}

const describeSituation = ({ library, mode, pauseMs }: Situation): string =>
  `This applies to --client ${library}, --mode ${mode}, and pauses of up to ${formatDuration(pauseMs)}.`;

const explainUnlimited = ({ unlimited }: Advice, { library }: Situation): string[] =>
  unlimited.map((failure) =>
    wrapParagraph(
      `No timeout limits the outage if ${failure.title}, because ${failure.unlimited![library]}. Expect ${failure.experiments.join(' and ')} to fail.`,
    ),
  );

function explainKept({ kept, isMet }: Advice): string[] {
  if (kept === undefined) return [];
  const { setting, failure, outageMs } = kept;
  const sentences = [
    `You have raised ${setting.name} to ${setting.current}, so the advice does not shorten it.`,
    'Kafka aborts a transaction that takes longer, and an application that commits at checkpoints, such as Flink, then loses data.',
    `Cost: if ${failure.title}, read_committed consumers wait for up to ${formatDuration(outageMs)}, or until a producer with the same transactional.id starts.`,
    ...(isMet ? [`Expect ${failure.experiments.join(' and ')} to fail.`] : []),
  ];
  return [wrapParagraph(sentences.join(' '))];
}

function formatOutages({ outages }: Advice, advisedHead: string | undefined): string {
  const heads = ['Estimated longest outage if', 'now', ...(advisedHead === undefined ? [] : [advisedHead])];
  const rows = outages.map(({ failure, currentMs, advisedMs }) =>
    [failure.title, formatDuration(currentMs), formatDuration(advisedMs)].slice(0, heads.length),
  );
  return indent(terminalTable({ heads, rows }, 78));
}
