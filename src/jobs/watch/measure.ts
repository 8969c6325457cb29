import { z } from 'zod';
import { gapSchema } from '../../base/gap.ts';
import { brokerEvents, changeEndings, type EventOf } from '../../model/history/entry.ts';
import type { Fold } from '../../model/history/measures/fold.ts';
import { trackLeaders } from '../../model/history/measures/leaders.ts';
import { count, ms, msOrNull } from '../../model/history/measures/schema.ts';
import { ceilMs } from '../../model/history/measures/time.ts';
import type { WatchFacts } from './events.ts';
import { finding } from './evidence/finding.ts';
import { type EmptyStop, type Evidence, trackEvidence } from './evidence/index.ts';

const timelineEvent = z.object({
  atMs: ms('When the event was seen, counted from the start of the run'),
  what: z.enum([...brokerEvents, 'mark', 'leaders-moved', 'out-of-sync', 'in-sync']),
  broker: z
    .int()
    .optional()
    .describe(
      'The id of the broker that the event is about, such as a broker that left or joined the cluster',
    ),
  text: z
    .string()
    .optional()
    .describe('The text of a mark: a note that the user added to the timeline with the command "mark"'),
  partitions: count('Number of partitions of the test topic whose leader changed').optional(),
});
export type TimelineEvent = z.output<typeof timelineEvent>;

const emptyStop = z.object({
  broker: z.int(),
  partitions: z.array(z.int()).describe('The partitions of the test topic that had a replica on this broker'),
  fromMs: ms('When the broker was stopped, counted from the start of the run'),
  toMs: msOrNull('When the broker came back, counted from the start of the run; null if never'),
});

const blindSpot = z.object({
  reason: z.string(),
  fromMs: ms('When the period began, counted from the start of the run'),
  toMs: ms('When the period ended, counted from the start of the run'),
});

export const change = z
  .object({
    command: z.string().nullable().describe('The command that made the change; null if there was none'),
    beganAtMs: ms('When the change began, counted from the start of the run'),
    endedAtMs: msOrNull(
      'When the change ended, counted from the start of the run; null if the run ended first',
    ),
    endedBy: z
      .enum(changeEndings)
      .nullable()
      .describe(
        'Why "watch" stopped measuring: the change finished, the time limit (--for) was reached, or kafka-chaos received a signal',
      ),
    exitStatus: z
      .int()
      .nullable()
      .describe('Exit status of the command that made the change; null if there is no exit status'),
    maxOutageMs: msOrNull('The longest outage that the user accepts; null if there is no limit'),
    allowed: z
      .array(z.string())
      .describe(
        'The names that were passed to --allow, such as topics; the verdict accepts that these change or become unavailable',
      ),
    happenings: z.array(timelineEvent).describe("The events seen in Kafka and the user's marks, in order"),
    unwritableBefore: z.array(z.string()).describe('Topics that could not be written to before the change'),
    changed: z
      .array(z.string())
      .describe(
        'Differences between the cluster before and after the change that do not affect the verdict, such as new topics and versions',
      ),
    incidental: z
      .array(z.string())
      .default([])
      .describe(
        'The entries of the field "changed" that are typical of normal use of the cluster, such as an added topic or consumer group',
      ),
    notCompared: z
      .array(z.string())
      .describe(
        'What was not compared before and after the change, because kafka-chaos had no permission to read it',
      ),
    unsupported: z
      .array(gapSchema)
      .optional()
      .describe('What was not compared before and after the change, because the brokers cannot report it'),
    findings: z
      .array(finding)
      .default([])
      .describe('What each check found; the verdict is based on these findings'),
    resolutionMs: msOrNull(
      "The longest time between two checks of the state of the user's topics; null if unknown",
    ),
    brokenBefore: z
      .array(z.string())
      .default([])
      .describe('Partitions that could not be written to before the change'),
    movedLeaders: count(
      "Number of the user's partitions that have a different leader after the change than before it",
    ).default(0),
    emptyStops: z
      .array(emptyStop)
      .default([])
      .describe("The periods in which a broker without replicas of the user's topics was stopped"),
    blindSpots: z
      .array(blindSpot)
      .optional()
      .describe(
        'The periods in which kafka-chaos could not reach a leader that may have served other clients',
      ),
  })
  .nullable()
  .describe('The change that "watch" measured; null for all other runs');
export type MeasuredChange = NonNullable<z.output<typeof change>>;

/** Leaders that move within this time are one event. */
const sameMoveMs = 1_000;

export function measureChange(): Fold<MeasuredChange | null> {
  let found: MeasuredChange | null = null;
  const happenings: TimelineEvent[] = [];
  const unwritable = new Set<string>();
  const leaders = trackLeaders();
  const outOfSync = new Set<number>();
  let facts: WatchFacts | undefined;
  let evidence: Evidence | undefined;

  function addLeadership(event: EventOf<'leadership'>, atMs: number): void {
    const { partition, isr, replicas = isr } = event;
    const wasInSync = outOfSync.size === 0;
    if (isr.length < replicas.length) outOfSync.add(partition);
    else outOfSync.delete(partition);
    const hasMoved = (leaders.add(event)?.replacedLeader ?? null) !== null;
    if (found === null) return;
    if (hasMoved) {
      const last = happenings.findLast(({ what }) => what === 'leaders-moved');
      if (last !== undefined && atMs - last.atMs < sameMoveMs) last.partitions!++;
      else happenings.push({ atMs, what: 'leaders-moved', partitions: 1 });
    }
    if (wasInSync !== (outOfSync.size === 0))
      happenings.push({ atMs, what: wasInSync ? 'out-of-sync' : 'in-sync' });
  }

  return {
    add(entry) {
      evidence?.add(entry);
      if (entry.type !== 'event') return;
      if (entry.kind === 'watch-began') facts = entry;
      if (entry.kind === 'cluster-state' && facts) evidence ??= trackEvidence(facts, entry);
      const atMs = ceilMs(entry.timeNs);
      if (entry.kind === 'leadership') addLeadership(entry, atMs);
      if (entry.kind === 'other-topic' && found === null) unwritable.add(entry.topic);
      if (entry.kind === 'change-began') {
        const { command, maxOutageMs, allowed } = entry;
        const notEnded = { endedAtMs: null, endedBy: null, exitStatus: null };
        const lists = { happenings, unwritableBefore: [...unwritable], changed: [], notCompared: [] };
        const observed = {
          incidental: [],
          findings: [],
          resolutionMs: null,
          brokenBefore: [],
          movedLeaders: 0,
          emptyStops: [],
        };
        found = { command, beganAtMs: atMs, ...notEnded, maxOutageMs, allowed, ...lists, ...observed };
      }
      if (found === null) return;
      if (entry.kind === 'mark') happenings.push({ atMs, what: 'mark', text: entry.text });
      if (entry.kind === 'brokers') {
        const { what, broker } = entry;
        happenings.push({ atMs, what, ...(broker !== undefined && { broker }) });
      }
      if (entry.kind === 'change-ended')
        found = { ...found, endedAtMs: atMs, endedBy: entry.by, exitStatus: entry.exitStatus };
      if (entry.kind === 'inventory') {
        const { changed = [], incidental = [], notCompared = [], unsupported = [] } = entry;
        found = { ...found, changed, incidental, notCompared };
        if (unsupported.length > 0) found.unsupported = unsupported;
      }
      if (entry.kind === 'finding') {
        const { replaces } = entry;
        if (replaces !== undefined) found.findings = found.findings.filter((each) => each.text !== replaces);
        found.findings.push(finding.parse(entry));
      }
      if (entry.kind === 'topics-observed') {
        const { resolutionMs, broken: brokenBefore, movedLeaders } = entry;
        const unwritableBefore = [...new Set(brokenBefore.map((name) => name.replace(/-\d+$/, '')))];
        found = { ...found, resolutionMs, brokenBefore, unwritableBefore, movedLeaders };
      }
      if (entry.kind === 'blind-spot') {
        const spot = { reason: entry.reason, fromMs: ceilMs(entry.fromNs), toMs: ceilMs(entry.toNs) };
        found.blindSpots = [...(found.blindSpots ?? []), spot];
      }
      if (entry.kind === 'empty-broker-stopped') found.emptyStops.push(toEmptyStop(entry));
    },
    result: () =>
      found && evidence
        ? {
            ...found,
            findings: evidence.listFindings().map((each) => finding.parse(each)),
            emptyStops: evidence.listEmptyStops().map(toEmptyStop),
          }
        : found,
  };
}

function toEmptyStop({ broker, partitions, fromNs, toNs }: EmptyStop): z.output<typeof emptyStop> {
  return { broker, partitions, fromMs: ceilMs(fromNs), toMs: toNs && ceilMs(toNs) };
}
