/** What the processes of a service printed about the faults. No quote is better than a quote of noise. */
import { sum } from 'd3-array';
import { z } from 'zod';
import type { EventOf } from '../../../model/history/entry.ts';
import { count } from '../../../model/history/measures/schema.ts';
import { nsPerMs, type Span } from '../../../model/history/measures/time.ts';
import { getTemplate, isCrash, isNoise, isOfLibrdkafka } from '../log-lines.ts';

export const serviceError = z.object({
  service: z.string().describe('Who printed it'),
  line: z.string().describe('The line of its output'),
  count: count(
    'How often it printed the line, also with other numbers; missing if once or unknown',
  ).optional(),
  isOngoing: z.boolean().optional().describe('Whether it kept printing the line until the end of the run'),
  isBeforeExit: z.boolean().optional().describe('Whether the service exited by itself after this line'),
});
type ServiceError = z.output<typeof serviceError>;
type Printed = EventOf<'pipeline-error'>;

const maxServices = 3;
const minRepeats = 10;
/** An error that the service also prints without a fault counts only if it became this much more frequent. */
const floodFactor = 100;
/** A process needs time to shut down, and its last output can arrive after its exit. */
const aroundExitNs = { before: 3_000 * nsPerMs, after: 500 * nsPerMs };
/** Lines that are this close together belong to one error, such as a chain of exceptions. */
const burstNs = 200 * nsPerMs;

/** Longer than a usual pause between two retries. */
const endingNs = 15_000 * nsPerMs;

const countLines = (same: readonly Printed[]): number => sum(same, ({ count = 1 }) => count);
const identify = ({ service, line }: Printed): string => `${service} ${getTemplate(line)}`;

/**
 * The most telling error of each service, the best first: the error before an exit, the last crash, an error
 * that is repeated through a stall, and then any other by its rank.
 * @param stuckAtNs the end of the run, if the service was stuck then
 */
export function selectErrors(
  events: readonly (Printed | EventOf<'pipeline-restarted'>)[],
  faultNs: number,
  stalls: readonly Span[],
  stuckAtNs = Infinity,
): ServiceError[] {
  const printed = events
    .filter((each) => each.kind === 'pipeline-error')
    .map((each) => ({ ...each, timeNs: each.timeNs - (each.agoMs ?? 0) * nsPerMs }));
  const { before = [], since = [] } = Object.groupBy(printed, ({ timeNs }) =>
    timeNs < faultNs ? 'before' : 'since',
  );
  const usual = Map.groupBy(before, identify);
  const fresh = [...Map.groupBy(since, identify)].flatMap(([id, same]) =>
    countLines(same) > floodFactor * countLines(usual.get(id) ?? []) && !isNoise(same[0]!.line) ? [same] : [],
  );
  const ordered = [
    ...fresh.filter(([first]) => isCrash(first!.line)).sort((a, b) => b.at(-1)!.timeNs - a.at(-1)!.timeNs),
    ...fresh
      .filter((same) => stalls.some((stall) => lastsThrough(same, stall)))
      .sort((a, b) => countLines(b) - countLines(a) || a[0]!.rank - b[0]!.rank),
    ...fresh.toSorted(([a], [b]) => a!.rank - b!.rank),
  ];
  const beforeExits = events
    .filter(({ kind, timeNs }) => kind === 'pipeline-restarted' && timeNs >= faultNs)
    .flatMap(({ timeNs }) => findErrorBeforeExit(since, timeNs) ?? []);
  const byService = Map.groupBy(
    [...beforeExits, ...ordered.map((same) => toError(same, stuckAtNs))],
    ({ service }) => service,
  );
  return Array.from(byService.values(), ([best]) => best!).slice(0, maxServices);
}

function toError(same: readonly Printed[], stuckAtNs: number): ServiceError {
  const [{ service, line, count }] = same as [Printed];
  const isOngoing = countLines(same) >= minRepeats && same.at(-1)!.timeNs > stuckAtNs - endingNs;
  // Earlier histories have only samples of the lines, without counts.
  return {
    service,
    line,
    ...(count !== undefined && countLines(same) > 1 && { count: countLines(same) }),
    ...(isOngoing && { isOngoing }),
  };
}

function lastsThrough(same: readonly Printed[], { fromNs, toNs }: Span): boolean {
  const within = same.filter(({ timeNs }) => timeNs >= fromNs && timeNs <= toNs);
  return countLines(within) >= minRepeats && within.at(-1)!.timeNs - within[0]!.timeNs >= (toNs - fromNs) / 2;
}

/** Even a closed connection is no noise if it has ended the process. */
function findErrorBeforeExit(printed: readonly Printed[], exitNs: number): ServiceError | undefined {
  const near = printed
    .filter(({ timeNs }) => timeNs > exitNs - aroundExitNs.before && timeNs < exitNs + aroundExitNs.after)
    .filter(({ isOfOther, line }) => !isOfOther && !(isOfLibrdkafka(line) && isNoise(line)))
    .reverse();
  const [best] = near
    .filter(({ timeNs }) => near[0]!.timeNs - timeNs < burstNs)
    .sort((a, b) => a.rank - b.rank);
  return best && { service: best.service, line: best.line, isBeforeExit: true };
}
