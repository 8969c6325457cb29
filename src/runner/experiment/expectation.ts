/**
 * The expectations of an experiment: bounds for its measures, in general or only for some modes and versions.
 */
import { z } from 'zod';
import type { Measure } from '../../judge/numbers/measures.ts';
import type { Expectation } from '../../judge/verdicts/expectations.ts';
import { compareVersions, type Mode, modes } from '../../model/cluster/mode.ts';
import { prose } from './data-file.ts';

/** `predicted` is the longest outage that the configuration of the brokers allows. */
const bound = z.union([z.number(), z.literal('predicted')], {
  error: 'must be a number (in ms for a duration) or the word "predicted"',
});

const release = z.string().regex(/^\d+\.\d+$/, 'must be a Kafka release such as 4.1');

export const expectationSchema = z.strictObject(
  {
    /** The text that results show, such as "writes recover soon". */
    name: prose,
    /** The name of a metric, such as `produce.longestMs` (docs/reference/metrics.md). */
    measure: z.string() as z.ZodType<Measure, Measure>,
    /** The upper limit, in the unit of the metric. `'predicted'` needs the field `prediction`. */
    atMost: bound.optional(),
    /** The lower limit. */
    atLeast: z.number().optional(),
    /** The exact value. */
    equals: z.number().optional(),
    /** Only in these modes. */
    modes: z.array(z.enum(modes)).nonempty().optional(),
    /** Only from this release of Kafka on, such as `'4.1'`. */
    since: release.optional(),
    /** Only before this release of Kafka. */
    before: release.optional(),
    /** The limit follows from the defaults, so it does not apply with your setup, `--set` or `--acks`. */
    onlyWithDefaults: z.boolean().optional(),
    /** A parameter of the fault. If `--set fault:…` doubles its value, the limits are doubled too. */
    scalesWith: z.string().optional(),
  },
  {
    error: ({ code, keys }) =>
      code === 'unrecognized_keys'
        ? `has an unknown field "${(keys as string[])[0]}"; set the limit with atMost, atLeast or equals`
        : undefined,
  },
);
export type WrittenExpectation = z.output<typeof expectationSchema>;

/**
 * The expectations for every experiment that does not damage records on purpose: no acknowledged record is
 * lost, no rejected record is in the log, no record is damaged, and all replicas hold the same records.
 */
export const intact = [
  { name: 'no acknowledged record is lost', measure: 'safety.lost', equals: 0 },
  { name: 'no rejected record is in the log', measure: 'safety.phantom', equals: 0 },
  { name: 'no record is damaged', measure: 'safety.corrupted', equals: 0 },
  { name: 'all replicas hold the same records', measure: 'safety.divergent', equals: 0 },
] satisfies WrittenExpectation[];

/** The expectation that Kafka recovers soon after the last healing. The start of a node does not count. */
export const recoversAfterHealing = {
  name: 'Kafka recovers after the fault is healed',
  measure: 'recovery.afterStartMs',
  // A follower may have to wait for a request timeout of 30 s, and then copy its backlog.
  atMost: 90_000,
} satisfies WrittenExpectation;

/** What `run --max-outage` limits. */
export const healthOutage = {
  name: "the service's longest outage",
  measure: 'serviceHealth.longestMs',
} as const;

export function isGeneral({ modes, since, before, onlyWithDefaults }: WrittenExpectation): boolean {
  return modes === undefined && since === undefined && before === undefined && !onlyWithDefaults;
}

export function isExpected(
  { modes, since, before }: WrittenExpectation,
  { mode, kafkaVersion }: { mode: Mode; kafkaVersion: string },
): boolean {
  return (
    (modes?.includes(mode) ?? true) &&
    (since === undefined || compareVersions(kafkaVersion, since) >= 0) &&
    (before === undefined || compareVersions(kafkaVersion, before) < 0)
  );
}

/** Replaces the bound `predicted` by the number for this cluster. */
export function withBound(
  { name, measure, atMost, atLeast, equals }: WrittenExpectation,
  predictedMs: number | undefined,
): Expectation {
  return { name, measure, atMost: atMost === 'predicted' ? predictedMs : atMost, atLeast, equals };
}
