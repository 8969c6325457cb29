/**
 * A change that somebody else made, as text. The HTML page uses it too, so nothing here may import a module
 * of Node's.
 */

import { labelRows, type Row } from '../../../base/document/blocks.ts';
import { formatDuration, formatLongDuration, pluralize, shortenList } from '../../../base/text/words.ts';
import type { Run } from '../../../judge/formats/run-json.ts';
import { findLongestOutage, measureUnavailability } from '../../../judge/verdicts/checks/unavailability.ts';
import { nameBroker } from '../../../model/cluster/watched.ts';
import { explainBlindness } from '../checks/blind-spots.ts';
import type { Happening, MeasuredChange } from '../measure.ts';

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

interface Absence {
  broker: number;
  fromMs: number;
  /** Infinity if the broker has not come back. */
  toMs: number;
}

/** When brokers were missing in the metadata. */
export function listAbsences({ happenings }: MeasuredChange): Absence[] {
  return happenings.flatMap(({ what, broker, atMs }, index) => {
    if (what !== 'left') return [];
    const back = happenings.slice(index).find((each) => each.what === 'joined' && each.broker === broker);
    return [{ broker: broker!, fromMs: atMs, toMs: back?.atMs ?? Infinity }];
  });
}

/** Metadata is polled, and clients need a moment to find a new leader. */
const seenWithinMs = 1_000;
const electedWithinMs = 5_000;
/** If a broker leaves sooner than this, writes have not waited for it to leave. */
const shortestWaitMs = 2_500;

/** The cause of the longest outage of writes, as far as metadata shows it. */
export function explainLongestOutage({ produce, controllers }: Run, change: MeasuredChange): string {
  const longest = findLongestOutage(produce)!;
  const blindness = explainBlindness(longest, change);
  if (blindness !== undefined) return `perhaps only for kafka-chaos: ${blindness}`;
  const { fromMs, atMostMs, ongoing } = longest;
  const toMs = fromMs + atMostMs;
  const has = (wanted: Happening['what']) =>
    change.happenings.some(
      ({ what, atMs }) => what === wanted && atMs > fromMs && atMs < toMs + seenWithinMs,
    );
  if (has('silent')) return 'no broker responded: all brokers were down or unreachable';
  const away = listAbsences(change).filter((each) => each.fromMs < toMs + seenWithinMs && each.toMs > fromMs);
  const awaited = away.filter(
    (each) => !ongoing && each.fromMs > fromMs + shortestWaitMs && each.fromMs > toMs - electedWithinMs,
  );
  const name = (all: readonly Absence[]) =>
    shortenList([...new Set(all.map(({ broker }) => nameBroker(broker)))].join(', '));
  const hasElected = controllers.epochs.slice(1).some(({ atMs }) => atMs > fromMs && atMs < toMs);
  // Metadata does not tell an expired session from a slow controlled shutdown.
  if (awaited.length > 0 && awaited.length === away.length)
    return `until ${hasElected ? 'a new controller was elected and ' : ''}${name(awaited)} left the cluster`;
  // In a controlled shutdown, a broker leaves after its leaders have moved.
  const gone = away.filter((each) => each.fromMs < toMs);
  if (gone.length > 0)
    return `while ${name(gone)} ${new Set(gone.map(({ broker }) => broker)).size > 1 ? 'were' : 'was'} out of the cluster`;
  if (has('leaders-moved')) return 'while partition leaders changed';
  if (has('out-of-sync')) return 'while a replica fell out of sync';
  return 'the metadata shows no cause; a broker was slow, frozen or unreachable';
}

export function describeHappening(
  { what, broker = 0, text = '', partitions = 0 }: Omit<Happening, 'atMs'>,
  awayMs?: number,
): string {
  const name = nameBroker(broker);
  return {
    mark: `mark: ${text}`,
    left: `${name} left the cluster`,
    joined: awayMs === undefined ? `${name} joined` : `${name} is back after ${formatDuration(awayMs)}`,
    moved: `${name} has a new address`,
    silent: 'no broker responds',
    answering: 'a broker responds again',
    'leaders-moved': `new leader for ${pluralize(partitions, 'partition')}`,
    'out-of-sync': 'replicas out of sync',
    'in-sync': 'all replicas in sync',
  }[what];
}

interface Line {
  atMs: number;
  text: string;
  /** It follows from another line, or is common. */
  isMinor: boolean;
  /** The user has added it. */
  isMark?: boolean;
}

/** What Kafka showed, the marks, and the outages of writes, in order. */
export function listHappenings(
  { produce, controllers }: Pick<Run, 'produce' | 'controllers'>,
  change: MeasuredChange,
): Line[] {
  const absences = listAbsences(change);
  const shown = change.happenings.map((each): Line => {
    const absence = absences.find(({ broker, toMs }) => broker === each.broker && toMs === each.atMs);
    const text = describeHappening(each, absence && absence.toMs - absence.fromMs);
    return {
      atMs: each.atMs,
      text,
      isMinor: ['leaders-moved', 'out-of-sync', 'in-sync'].includes(each.what),
      isMark: each.what === 'mark',
    };
  });
  const outages = measureUnavailability(produce, () => true).spans.map(({ fromMs, toMs }): Line => {
    const within = measureUnavailability(produce, (each) => each.fromMs >= fromMs && each.fromMs <= toMs);
    const { atMostMs, ongoing } = within.longest!;
    const text = `writes unavailable for ${ongoing ? '≥ ' : ''}${formatDuration(atMostMs)}`;
    return { atMs: Math.max(fromMs, change.beganAtMs), text, isMinor: false };
  });
  const elections = controllers.epochs
    .slice(1)
    .filter(({ atMs }) => atMs >= change.beganAtMs)
    .map(
      ({ atMs, node }): Line => ({
        atMs,
        text: `${node ?? 'another node'} is the new controller`,
        isMinor: true,
      }),
    );
  return [...shown, ...outages, ...elections].toSorted((a, b) => a.atMs - b.atMs);
}

const mostLines = 12;

/** For a terminal; empty if nothing happened. */
export function formatHappenings(run: Run, change: MeasuredChange): string {
  const all = listHappenings(run, change);
  const major = all.length > mostLines ? all.filter(({ isMinor }) => !isMinor) : all;
  // Users look for their own marks, so late ones get up to half of the lines.
  const marks = major.filter(({ isMark }) => isMark).slice(0, mostLines / 2);
  const kept = new Set([...new Set([...marks, ...major])].slice(0, mostLines));
  const shown = major.filter((line) => kept.has(line));
  const lines = shown.map(
    ({ atMs, text }) => `${((atMs - change.beganAtMs) / 1000).toFixed(1).padStart(8)} s  ${text}`,
  );
  const more =
    all.length > shown.length ? [`            and ${all.length - shown.length} more in the report`] : [];
  return all.length === 0 ? '' : ['  What happened', ...lines, ...more].join('\n');
}
