/**
 * What piles up in a service. A correct service also holds more after a failure: it connects to new leaders,
 * replaces a producer, and fills its pools and its heap. So each resource has a tolerance, and only a larger
 * rise is growth.
 */

import { sum } from 'd3-array';
import { z } from 'zod';
import type { Fold } from '../../../model/history/measures/fold.ts';
import { bytes, count } from '../../../model/history/measures/schema.ts';
import { withTraits } from '../../../model/history/measures/traits.ts';
import { maxOpenRequests } from '../endpoint.ts';

export const resourceNames = ['producers', 'connections', 'descriptors', 'memoryBytes'] as const;
export type Resource = (typeof resourceNames)[number];

type Amount = (description: string) => z.ZodNumber;

function describeEach<Schema extends z.ZodType>(describe: (amount: Amount, what: string) => Schema) {
  const of = (amount: Amount, what: string) =>
    describe((text) => withTraits(amount(text), { isNeededByLimit: true }), what).optional();
  return z.object({
    producers: of(count, 'Producer ids that the service was given in this run'),
    connections: of(count, "The service's open connections to brokers"),
    descriptors: of(count, "The service's open file descriptors"),
    memoryBytes: of(bytes, "The service's resident memory in bytes"),
  });
}

export const resourceLevels = describeEach((amount, what) =>
  z
    .object({
      before: amount(`${what}, before the first fault`),
      end: amount(`${what}, when it had caught up`),
      tolerance: amount('The rise that a correct service can have too'),
      isReset: z.boolean().describe('Whether the end of an instance or of a broker may have freed some'),
    })
    .describe(`${what}; missing if unknown`),
);
export const resourceGrowth = describeEach((amount, what) =>
  amount(`${what}: the rise that the failure caused; 0 within the tolerance, and missing if unknown`),
);

interface Resources {
  resources?: z.output<typeof resourceLevels> | undefined;
  growth?: z.output<typeof resourceGrowth> | undefined;
}
export type Level = NonNullable<z.output<typeof resourceLevels>[Resource]>;

export interface Rise {
  resource: Resource;
  before: number;
  end: number;
  /** It was rising at a similar rate before the fault. */
  isSteady: boolean;
}

type Amounts = { [Name in Resource]?: number | undefined };
/** `busiest` is the most connections that the service had to one broker. */
type Moment = Amounts & { timeNs: number; busiest: number };

export function trackResources(): Fold<Resources> {
  const now: Amounts = {};
  const open = new Map<string, number>();
  let began: Moment | undefined;
  let before: Moment | undefined;
  let end: Moment | undefined;
  const getMoment = (timeNs: number): Moment => ({ ...now, timeNs, busiest: Math.max(0, ...open.values()) });
  let hasFault = false;
  let [hasApiOrCommandInput, hasGap, hasInstanceEnded, hasNodeEnded] = [false, false, false, false];
  return {
    add(entry) {
      if (entry.type !== 'event') return;
      const { kind, timeNs } = entry;
      // A gap can be noticed late.
      if (kind === 'wire-gap') hasGap = true;
      if (end !== undefined || 'isOther' in entry) return;
      if (kind === 'wire-connections') {
        open.set(entry.broker, entry.open);
        now.connections = sum(open.values());
        now.producers ??= 0;
      }
      // A new process needs new producers, and nobody knows how many.
      if (kind === 'wire-producers' && !hasInstanceEnded)
        now.producers = (now.producers ?? 0) + entry.created;
      if (kind === 'pipeline-usage')
        [now.memoryBytes, now.descriptors] = [entry.memoryBytes, entry.descriptors];
      if (kind === 'pipeline-began')
        [began, hasApiOrCommandInput] = [getMoment(timeNs), entry.http !== undefined];
      if (began === undefined) return;
      // A method that injects no fault is compared with the start of the steady phase.
      if (kind === 'phase' && !hasFault && (entry.name === 'steady' || entry.name === 'fault')) {
        before = getMoment(timeNs);
        hasFault = entry.name === 'fault';
      }
      if (kind === 'pipeline-restarted' || (kind === 'pipeline-interrupted' && entry.signal !== 'SIGSTOP'))
        hasInstanceEnded = true;
      if (kind === 'process' && !entry.running) hasNodeEnded = true;
      if (kind === 'pipeline-ended') end = getMoment(timeNs);
    },
    result() {
      if (!began || !before || !end) return {};
      const tolerances = findTolerances(before, open.size, hasApiOrCommandInput);
      const found: Resources = {};
      for (const name of hasGap ? (['descriptors', 'memoryBytes'] as const) : resourceNames) {
        const [from, to, tolerance] = [before[name], end[name], tolerances[name]];
        if (from === undefined || to === undefined) continue;
        const isReset =
          hasInstanceEnded || (hasNodeEnded && (name === 'connections' || name === 'descriptors'));
        const hasGrown = to - from > tolerance + extrapolate(name, began, before, end);
        found.resources = { ...found.resources, [name]: { before: from, end: to, tolerance, isReset } };
        found.growth = { ...found.growth, [name]: hasGrown ? to - from : 0 };
      }
      return found;
    },
  };
}

function findTolerances(
  { connections = 0, descriptors = 0, memoryBytes = 0, busiest }: Moment,
  brokers: number,
  hasApiOrCommandInput: boolean,
): Record<Resource, number> {
  // Any broker can become the busiest, and franz-go opens a connection for each kind of request.
  const ofConnections = brokers * (busiest + Math.max(4, Math.ceil(busiest / 2))) - connections;
  return {
    // Each producer may get one new id after an error, and it has a connection to a broker.
    producers: Math.max(5, busiest),
    connections: ofConnections,
    // A backlog fills the pool of a database, and kafka-chaos keeps its own connections to an API open.
    descriptors: Math.max(50, descriptors) + ofConnections + (hasApiOrCommandInput ? maxOpenRequests : 0),
    // The JVM and V8 keep the heap that a backlog has made them use.
    memoryBytes: Math.max(500e6, memoryBytes),
  };
}

/** So many new connections or producers before a fault are no trend. */
const chanceRise = 3;

/** The most that would have been added without a fault. A few seconds give a rough rate, so it is doubled. */
function extrapolate(name: Resource, began: Moment, before: Moment, end: Moment): number {
  const rise = before[name]! - (began[name] ?? Infinity);
  return rise <= chanceRise ? 0 : (2 * rise * (end.timeNs - before.timeNs)) / (before.timeNs - began.timeNs);
}

/** The rises beyond the tolerance. Memory that rises without a fault is usually a heap that warms up. */
export const listRises = ({ resources, growth }: Resources): Rise[] =>
  resourceNames.flatMap((resource) => {
    const { before = 0, end = 0, tolerance = 0 } = resources?.[resource] ?? {};
    const isSteady = !growth?.[resource];
    if (end - before <= tolerance || (isSteady && resource === 'memoryBytes')) return [];
    return { resource, before, end, isSteady };
  });
