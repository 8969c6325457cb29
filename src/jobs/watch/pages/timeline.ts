import {
  aside,
  bold,
  type Content,
  collapsed,
  command,
  group,
  list,
  type Output,
  section,
  styled,
  table,
} from '../../../base/document/blocks.ts';
import { formatDuration, pluralize, shortenList } from '../../../base/text/words.ts';
import type { Run } from '../../../judge/formats/run-json.ts';
import { findLongestOutage, measureUnavailability } from '../../../judge/verdicts/checks/unavailability.ts';
import { brokerName } from '../../../model/cluster/broker-name.ts';
import { nameBroker } from '../../../model/cluster/watched.ts';
import { describeBrokerEvent } from '../../../reports/run/describe.ts';
import type { DrawnChange } from '../../../reports/sections.ts';
import { explainBlindness } from '../checks/excuse-outages.ts';
import type { MeasuredChange, TimelineEvent } from '../measure.ts';

interface Absence {
  broker: number;
  fromMs: number;
  /** Infinity if the broker has not come back. */
  toMs: number;
}

/** When brokers were missing in the metadata. */
function listAbsences({ happenings }: MeasuredChange): Absence[] {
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
  const has = (wanted: TimelineEvent['what']) =>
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

function describeTimelineEvent(
  { what, broker = 0, text, partitions = 0 }: TimelineEvent,
  awayMs?: number,
): string {
  if (what === 'mark') return `mark: ${text}`;
  if (what === 'leaders-moved') return `new leader for ${pluralize(partitions, 'partition')}`;
  if (what === 'out-of-sync') return 'replicas out of sync';
  if (what === 'in-sync') return 'all replicas in sync';
  if (what === 'joined' && awayMs !== undefined)
    return `${nameBroker(broker)} is back after ${formatDuration(awayMs)}`;
  return describeBrokerEvent({ what, broker });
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
function listTimeline(
  { produce, controllers }: Pick<Run, 'produce' | 'controllers'>,
  change: MeasuredChange,
): Line[] {
  const absences = listAbsences(change);
  const shown = change.happenings.map((each): Line => {
    const absence = absences.find(({ broker, toMs }) => broker === each.broker && toMs === each.atMs);
    const text = describeTimelineEvent(each, absence && absence.toMs - absence.fromMs);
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
function summarizeTimeline(run: Run, change: MeasuredChange): string[] {
  const all = listTimeline(run, change);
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
  return all.length === 0 ? [] : ['  What happened', ...lines, ...more];
}

export function showTimeline(run: Run, output: Output): Content {
  const { change, inventory } = run;
  if (change === null) return undefined;
  if (output !== 'html') return command(summarizeTimeline(run, change));
  const rows = listTimeline(run, change).map(({ atMs, text }) => [
    `${((atMs - change.beganAtMs) / 1000).toFixed(3)} s`,
    text,
  ]);
  const differences = [...(inventory?.found ?? []).map(({ what }) => bold(what)), ...change.changed];
  const withoutDifferences =
    inventory === null
      ? 'The topics, settings and ACLs before the change were not compared with the ones after it.'
      : 'The comparison found no difference.';
  const sections = [
    section(
      'What happened',
      table({ title: 'what happened', heads: ['time', 'event'], rows }),
      rows.length === 0 && aside('Kafka reported no restart, leader election or ISR change.'),
    ),
    section(
      'Before and after',
      styled('facts', list(differences.slice(0, shownDifferences))),
      collapsed(
        `and ${differences.length - shownDifferences} more`,
        styled('facts', list(differences.slice(shownDifferences))),
      ),
      differences.length === 0 && aside(withoutDifferences),
    ),
  ];
  return styled('pair', group(sections));
}

const shownDifferences = 7;

export function drawChange(run: Run): DrawnChange {
  const { beganAtMs, endedAtMs, happenings, command } = run.change!;
  const marks = [
    ...happenings.flatMap(({ atMs, text }) => (text === undefined ? [] : { atMs, text })),
    ...(endedAtMs === null || command === null ? [] : [{ atMs: endedAtMs, text: 'command exited' }]),
  ].toSorted((a, b) => a.atMs - b.atMs);
  const absences = listAbsences(run.change!).map(({ broker, fromMs, toMs }) => ({
    fromMs,
    ...(toMs < Infinity && { toMs }),
    text: `${brokerName(run, broker)} offline`,
  }));
  return { beganAtMs, absences, marks };
}
