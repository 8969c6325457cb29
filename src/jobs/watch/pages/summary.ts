import { labelRows, type Row } from '../../../base/document/blocks.ts';
import { formatLongDuration, pluralize } from '../../../base/text/words.ts';
import { addId, type SummaryRow } from '../../../judge/extensions/view.ts';
import type { Run } from '../../../judge/formats/run-json.ts';
import type { MeasuredChange } from '../measure.ts';
import { describeYourTopics } from './your-topics.ts';

export const summarizeChange = (run: Run): { opening: SummaryRow[]; closing: SummaryRow[] } => ({
  opening: addId('change', introduceChange(run, run.change!)),
  closing: [
    ...addId('other-topics', describeYourTopics(run)),
    ...addId('differences', describeDifferences(run, run.change!)),
  ],
});

/** The verdict with its grounds, and what the change was. The reasons of a no-go come before these rows. */
export function introduceChange(run: Run, change: MeasuredChange): Row[] {
  const { command, beganAtMs, endedAtMs, exitStatus } = change;
  const { advice = [], notes = [], notChecked = [] } = run.decision ?? {};
  const took = endedAtMs === null ? [] : [formatLongDuration(endedAtMs - beganAtMs)];
  const status = exitStatus === null ? [] : [`exit status ${exitStatus}`];
  const gaps = Array.from(
    Map.groupBy(notChecked, ({ reason }) => reason),
    ([reason, same]) => `${same.map(({ subject }) => subject).join(', ')} (${reason})`,
  );
  const success = describeSuccess(run, change, gaps);
  return [
    ...success,
    ...labelRows('What to do', advice),
    ...labelRows('Note', notes),
    ...labelRows('Not checked', success.length === 0 ? gaps : []),
    ...labelRows('Cannot see', describeInvisible(run, change)),
    command === null
      ? ['Watched', took[0] ?? 'until it was interrupted']
      : ['Command', `${command} (${[...took, ...status].join(', ') || 'still running'})`],
  ];
}

/** Damage that this change can have caused, and that no permission or option lets a watch see in Kafka. */
function describeInvisible({ decision, mode, controllers }: Run, { happenings }: MeasuredChange): string[] {
  if (decision?.verdict !== 'go') return [];
  return [
    'whether one of several producers or logins has failed',
    happenings.some(({ what }) => what === 'leaders-moved') && 'whether an election lost records with acks=1',
    mode === 'zk'
      ? 'whether ZooKeeper is healthy'
      : controllers.changes && 'whether controllers restarted one at a time',
  ].filter((text) => typeof text === 'string');
}

/** The first line begins with what was not checked, so that nobody stops reading before it. */
function describeSuccess(
  { decision }: Run,
  { command, maxOutageMs }: MeasuredChange,
  unchecked: readonly string[],
): Row[] {
  if (decision?.verdict !== 'go' && decision?.verdict !== 'no change') return [];
  const gaps = unchecked.map((text, i) => `${i === 0 ? 'but' : 'also'} not checked: ${text}`);
  if (decision.verdict === 'no change') {
    const question = command === null ? '' : '; check that the command waits until its work is done';
    const nothing = `no broker restarted, no leader changed, and the cluster is the same as before${question}`;
    return labelRows('No change', [...gaps, nothing]);
  }
  // Without a limit, nobody has asked whether to go on.
  const label = maxOutageMs === null ? 'Passed' : 'Go';
  // Earlier versions stored no statements.
  const proved = decision.proved.join(', ') || 'no check failed; the records of your topics were not checked';
  return gaps.length === 0 ? [[label, proved]] : [...labelRows(label, gaps), ['Proved', proved]];
}

/** More differences than this are only counted. The report has all of them. */
const mostDifferences = 4;

export function describeDifferences({ inventory }: Run, { changed: all, incidental }: MeasuredChange): Row[] {
  if (inventory === null) return [];
  const routine = new Set(incidental);
  const changed = joinBrokers(all.filter((text) => !routine.has(text)));
  const others =
    incidental.length > 1
      ? [`${incidental.length} routine differences, such as "${incidental[0]}"`]
      : incidental;
  const more = changed.length - mostDifferences;
  const shown = more > 1 ? [...changed.slice(0, mostDifferences), `and ${more} more`] : changed;
  return [['Compared', inventory.compared], ...labelRows('Differences', [...shown, ...others])];
}

/** An operator changes a setting on each broker separately. */
function joinBrokers(differences: readonly string[]): string[] {
  const broker = /(?<=^the configuration of )broker \d+/;
  const alike = Map.groupBy(differences, (text) => text.replace(broker, ''));
  return Array.from(alike.values(), (texts) =>
    texts.length === 1 ? texts[0]! : texts[0]!.replace(broker, pluralize(texts.length, 'broker')),
  );
}
