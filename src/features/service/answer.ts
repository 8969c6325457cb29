import { formatCount, formatDuration, pluralize } from '../../base/text/words.ts';
import type { Answer } from '../../judge/extensions/view.ts';
import { listOtherFindings } from './guarantees/index.ts';
import { describeLostInputs } from './guarantees/no-loss.ts';
import type { AffectedInput } from './measure/affected-inputs.ts';
import type { MeasuredService } from './measure/index.ts';
import { describeIntactResults } from './statements.ts';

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

/** The first input with each result. Numbers have no separators, so that they can be searched for. */
export const nameFirstInputs = (inputs: readonly AffectedInput[] = []): [label: string, text: string][] =>
  Object.entries(labels).flatMap(([result, label]) => {
    const { id, source, offset } = inputs.find((each) => each.result === result) ?? {};
    if (id === undefined && offset === undefined) return [];
    const parts = [id && `id ${id}`, source, offset !== undefined && `offset ${offset}`];
    return [[label, parts.filter(Boolean).join(', ')]];
  });
