/**
 * Measures: the numbers of run.json by their path, such as `produce.longestMs`. Expectations, comparisons, trends and reports use
 * them. The schema declares them: name, unit and description.
 */

import { z } from 'zod';
import { docsPath } from '../base/installation.ts';
import { merge, nsPerMs, type Span, toSpan } from '../history/measures/time.ts';
import { type Availability, sumOutages } from '../history/measures/windows.ts';
import { suggestNames } from '../text/suggest.ts';
import { getOutageMs, isMeasuredTopicFragile, listFragileTopics } from './fragile-topics.ts';
import { isOngoing } from '../history/measures/outages.ts';
import { type Run, runSchema } from './run-json.ts';

/** Settings of the run, and the state of the test machine: numbers that do not measure Kafka. */
const settings = ['seed', 'workload', 'predicted', 'change', 'upgrade', 'harness'] as const;

/** A run before its expectations are judged. */
export type MeasuredRun = Omit<Run, 'outcome' | 'expectations'>;

/** A run whose expectations are judged, but that has no outcome yet. */
export type UndecidedRun = Omit<Run, 'outcome'>;

/** The paths of all numbers in an object. */
type NumberPath<T> = {
  [Key in keyof T & string]: NonNullable<T[Key]> extends number
    ? Key
    : NonNullable<T[Key]> extends readonly unknown[] | string | boolean
      ? never
      : `${Key}.${NumberPath<NonNullable<T[Key]>>}`;
}[keyof T & string];

/** These are computed from other fields. */
const computed = {
  'actions.createTopicsMs': {
    description: 'Time that the experiment spent creating topics, in ms',
    compute({ actions }: MeasuredRun) {
      const creations = actions.filter(({ what }) => what === 'create-topics');
      return creations.length === 0 ? null : creations.reduce((sum, { tookMs }) => sum + tookMs, 0);
    },
  },
  'topics.fragile': {
    description: 'Topics that cannot be written to while a single broker is down',
    compute: (run: MeasuredRun) => Number(isMeasuredTopicFragile(run)) + listFragileTopics(run).length,
  },
  'topics.longestOutageMs': {
    description:
      'The longest time in which one of your own topics could not be written to, in ms. Topics that cannot survive the loss of one broker do not count.',
    compute: ({ otherTopics }: MeasuredRun) =>
      Math.max(
        0,
        ...(otherTopics?.affected ?? [])
          .filter(({ minIsr, replicationFactor }) => minIsr < replicationFactor)
          .map(getOutageMs),
      ),
  },
  'safety.kept': {
    description: 'Acknowledged writes that were not lost',
    compute: ({ safety: { acknowledged, lost } }: MeasuredRun) =>
      lost === null ? null : acknowledged - lost,
  },
};

export type Measure = NumberPath<Omit<Run, (typeof settings)[number]>> | keyof typeof computed;

interface MeasureInfo {
  /** `NAME` stands for the name of an error or of a client library. */
  path: string;
  description: string;
}

/** All measures, in the order of run.json. */
export const measures: readonly MeasureInfo[] = [
  ...Object.entries(runSchema.shape).flatMap(([name, field]) =>
    (settings as readonly string[]).includes(name) ? [] : listNumbers(field, name),
  ),
  ...Object.entries(computed).map(([path, { description }]) => ({ path, description })),
];

function listNumbers(schema: z.core.$ZodType, path: string, description = ''): MeasureInfo[] {
  const about = z.globalRegistry.get(schema)?.description ?? description;
  if (schema instanceof z.ZodNullable || schema instanceof z.ZodDefault)
    return listNumbers(schema.unwrap(), path, about);
  if (schema instanceof z.ZodRecord) return listNumbers(schema.valueType, `${path}.NAME`, about);
  if (schema instanceof z.ZodObject)
    return Object.entries(schema.shape).flatMap(([name, field]) => listNumbers(field, `${path}.${name}`));
  return schema instanceof z.ZodNumber ? [{ path, description: about }] : [];
}

/** Returns a sentence with similar measures if there is no measure of this name. */
export function explainUnknownMeasure(text: string): string | undefined {
  const paths = measures.map(({ path }) => path);
  if (paths.some((path) => new RegExp(`^${path.replaceAll('NAME', '[\\w-]+')}$`).test(text)))
    return undefined;
  return `there is no measure "${text}"; ${suggestNames(text, paths) || `${docsPath('reference/metrics.md')} lists all measures`}`;
}

/** Lists every measure that the run has a value of. */
export function listValues(run: MeasuredRun): { measure: Measure; value: number }[] {
  return measures
    .flatMap(({ path }) => insertNames(run, path))
    .flatMap((path) => {
      const value = getValue(run, path as Measure);
      return value === null ? [] : [{ measure: path as Measure, value }];
    });
}

/** Replaces `NAME` by each name that the run has there. */
function insertNames(run: MeasuredRun, path: string): string[] {
  const [parent, ...rest] = path.split('.NAME');
  if (rest.length === 0) return [path];
  const names = Object.keys((read(run, parent!) ?? {}) as object);
  return names.flatMap((name) => insertNames(run, `${parent}.${name}${rest.join('.NAME')}`));
}

function read(run: MeasuredRun, path: string): unknown {
  let value: unknown = run;
  for (const key of path.split('.')) value = (value as Record<string, unknown> | null | undefined)?.[key];
  return value;
}

/** Returns null if the value is unknown. An error that did not occur has the value 0. */
export function getValue(run: MeasuredRun, measure: Measure): number | null {
  if (measure in computed) return computed[measure as keyof typeof computed].compute(run);
  const value = read(run, measure);
  if (typeof value === 'number') return value;
  if (measure.startsWith('load.errors.')) return run.load && 0;
  const error = /^(?:clients\.(?<client>[\w-]+)\.)?errors\./.exec(measure);
  if (error === null) return null;
  const client = error.groups!.client;
  const writes = (client === undefined ? run : run.clients[client])?.produce;
  return writes !== undefined && writes.ok + writes.fail + writes.unknown > 0 ? 0 : null;
}

/**
 * Returns Infinity if the measure waits for an event that never came, and null if the value is unknown.
 * @param thresholdMs outages up to this length do not count: a run that is compared with this one cannot notice them
 */
export function getComparableValue(run: MeasuredRun, measure: Measure, thresholdMs = 0): number | null {
  const value = getValue(run, measure);
  if (value === null) return isNeverWhenNull(run, measure) ? Infinity : null;
  const availability = findAvailability(run, measure);
  if (!availability || availability.thresholdMs >= thresholdMs) return value;
  if (measure.endsWith('unavailableMs')) return sumOutages(availability.partitions, thresholdMs);
  return value > thresholdMs ? value : 0;
}

/** Whether null means that the event never came. */
export function isNeverWhenNull({ admin, load }: Pick<Run, 'admin' | 'load'>, measure: Measure): boolean {
  return (
    measure.startsWith('recovery.') ||
    // Not every client library tells which broker answered, so clientMs may be unknown.
    /^clients\.[\w-]+\.recovery\.(firstAck|steady)Ms$/.test(measure) ||
    (/^load\..*(catchUp|caughtUp)Ms$/.test(measure) && load !== null) ||
    measure === 'controllers.electedMs' ||
    (measure === 'controllers.servesMs' && admin !== null)
  );
}

/** Steps that need three calm seconds, and the phase in which their observation ends. */
const calmSteps = { steadyMs: 'catch-up', lagDrainedMs: 'final-read' } as const;
const calmForMs = 3_000;

/**
 * Returns when an event that was not seen can have come at the earliest. For most events that is never: Infinity. But the calm
 * seconds after a recovery may have begun shortly before the end.
 */
export function getEarliestMs({ phases, faults, durationMs }: MeasuredRun, measure: Measure): number {
  const step = measure.split('.').at(-1)!;
  if (!(step in calmSteps) || faults.length === 0) return Infinity;
  const last = phases.find(({ name }) => name === calmSteps[step as keyof typeof calmSteps]);
  return (last?.atMs ?? durationMs) - calmForMs - faults[0]!.injectedAtMs;
}

/** Whether a measure is the length of outages of which one was not over at the end of the run. */
export function isOutageOngoing(run: MeasuredRun, measure: Measure): boolean {
  const availability = findAvailability(run, measure);
  return availability ? isOngoing(availability) : false;
}

/**
 * Returns the largest possible value of a measure. An outage may have continued after the end of the run, or remained unnoticed
 * during a stall of the test machine, or while a quota throttled the probe.
 */
export function getUpperBound(run: MeasuredRun, measure: Measure, measured: number): number {
  const availability = findAvailability(run, measure);
  if (!availability) return measured;
  if (isOngoing(availability)) return Infinity;
  const { longestMaskedMs, totalMaskedMs, longestThrottledMs = 0, totalThrottledMs = 0 } = availability;
  return measure.endsWith('unavailableMs')
    ? measured + totalMaskedMs + totalThrottledMs
    : Math.max(measured, longestMaskedMs, longestThrottledMs);
}

/** Returns the smallest possible value of a measure: a stall of the test machine, or the budget, may have prolonged an outage. */
export function getLowerBound(run: MeasuredRun, measure: Measure, measured: number): number {
  const windows = findAvailability(run, measure)?.partitions.flatMap((each) => each.windows) ?? [];
  const spans = windows.map(toSpan);
  const getStalledMs = ({ fromNs, toNs }: Span) =>
    run.harness.stalls.reduce((sum, { fromMs, toMs }) => {
      const overlapMs = Math.min(toMs, toNs / nsPerMs) - Math.max(fromMs, fromNs / nsPerMs);
      return sum + Math.max(0, overlapMs);
    }, 0);
  if (spans.length === 0) return measured;
  const withoutStalls = measure.endsWith('unavailableMs')
    ? measured - merge(spans).reduce((sum, span) => sum + getStalledMs(span), 0)
    : Math.max(...spans.map((span) => (span.toNs - span.fromNs) / nsPerMs - getStalledMs(span)));
  return Math.min(withoutStalls, subtractOverBudget(run, measure, measured));
}

/** Returns the length of outages without the time in which the budget kept the probe from proving them. */
export function subtractOverBudget(run: MeasuredRun, measure: Measure, measured: number): number {
  const windows = findAvailability(run, measure)?.partitions.flatMap((each) => each.windows) ?? [];
  if (windows.every(({ overBudgetMs }) => overBudgetMs === undefined)) return measured;
  const spans = windows.map((window) => {
    const { fromNs, toNs } = toSpan(window);
    return { fromNs, toNs: toNs - (window.overBudgetMs ?? 0) * nsPerMs };
  });
  const getMs = ({ fromNs, toNs }: Span) => (toNs - fromNs) / nsPerMs;
  return measure.endsWith('unavailableMs')
    ? merge(spans).reduce((sum, span) => sum + getMs(span), 0)
    : Math.max(...spans.map(getMs));
}

/** Returns the shortest outage that the run can notice, in ms; 0 if the measure is not the length of outages. */
export function getThresholdMs(run: MeasuredRun, measure: Measure): number {
  return findAvailability(run, measure)?.thresholdMs ?? 0;
}

/** Finds the availability that a measure belongs to, if the measure is the length of outages. */
function findAvailability(run: MeasuredRun, measure: Measure): Availability | null | undefined {
  const [, parent] = /^(.+)\.(?:longestMs|unavailableMs)$/.exec(measure) ?? [];
  return parent === undefined ? undefined : (read(run, parent) as Availability | null | undefined);
}
