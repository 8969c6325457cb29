import type { Row } from '../../base/document/blocks.ts';
import { formatRows } from '../../base/document/terminal.ts';
import { formatDuration, wrapParagraph } from '../../base/text/words.ts';
import { describeDelayPart } from '../../judge/diagnosis/delay-words.ts';
import { getCircumstances } from '../../judge/extensions/job.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { findFaultsOf } from '../../judge/numbers/several-faults.ts';
import { getSilenceMs } from '../../model/cluster/failover.ts';
import {
  findLongestPart,
  getOwnMs,
  getTotalMs,
  isOfClient,
  sumOwnParts,
} from '../../model/history/measures/delays/own-time.ts';
import type { Delay, DelayCause, DelayPart } from '../../model/history/measures/delays/schema.ts';
import { nameTimeOfFaults } from './names.ts';

export const isOfKafkajsGroup = ({ client, does }: Delay): boolean =>
  client === 'kafkajs' && does === 'reads';

export interface Culprit {
  cause: DelayCause;
  ms: number;
  setting: string;
  value: number;
}

function blame(longest: DelayPart | undefined): string {
  if (longest?.cause === 'quota')
    return 'The brokers throttled the client. No client setting caused the delay.';
  if (longest?.cause === 'silence') {
    return 'Your service was unavailable for longer than Kafka. For most of the extra time, it sent no requests to Kafka.';
  }
  return longest?.setting == null
    ? 'There is not enough evidence to tell which setting made the client slower than Kafka.'
    : `Most of the extra time, compared with the outage of Kafka itself, was caused by ${longest.setting}.`;
}

/**
 * The longest part of the client's own time, if a setting decides it; undefined if no setting is to blame.
 */
export function findCulprit(delay: Delay): Culprit | undefined {
  const longest = findLongestPart(delay);
  if (longest === undefined) return undefined;
  const { cause, ms, setting, value } = longest;
  return setting === null || value === null ? undefined : { cause, ms, setting, value };
}

/** "java", "the kafkajs group", "your service". */
function nameClient({ client, does }: Pick<Delay, 'client' | 'does'>): string {
  if (does === 'serves') return 'your service';
  return does === 'reads' ? `the ${client} group` : client;
}

/**
 * "java was unavailable 20.9 s longer than the cluster: 20.9 s waiting for a broker that did not respond
 * (request.timeout.ms=30000)".
 */
export function describeDelays(run: Run): string[] {
  return run.delays.map((delay) => {
    const own = sumOwnParts(delay);
    const parts = own.map((part) => `${formatDuration(part.ms)} ${describeDelayPart(part, delay)}`);
    const atLeast = delay.toMs === null ? 'at least ' : '';
    const { faults, phases } = run;
    const when = faults.length > 1 ? `${nameTimeOfFaults(findFaultsOf({ faults, phases }, delay))}: ` : '';
    const longer = `${when}${nameClient(delay)} was unavailable ${atLeast}${formatDuration(getOwnMs(delay))} longer than the cluster`;
    if (own.every(isUnexplained)) return `${longer}, ${describeUnknown(run)}`;
    return own.length === 1
      ? `${longer}, ${describeDelayPart(own[0]!, delay)}`
      : `${longer}: ${parts.join(', ')}`;
  });
}

/** The same beside a table that has the times of the kafkajs group. */
export function summarizeDelays(run: Run): string[] {
  return describeDelays(run).map((text, i) => {
    const delay = run.delays[i]!;
    const [only, ...others] = sumOwnParts(delay);
    const isInTable = isOfKafkajsGroup(delay) && run.faults.length === 1;
    if (!isInTable || only === undefined || others.length > 0) return text;
    return `${nameClient(delay)} was ${isUnexplained(only) ? `delayed ${describeUnknown(run)}` : describeDelayPart(only, delay)}`;
  });
}

const isUnexplained = ({ cause }: DelayPart): boolean => cause === 'unknown';

/** The user's own cluster has no --explain, because that needs the logs of the brokers. */
const describeUnknown = (run: Run): string =>
  `for an unknown reason${run.workload.requestLog || getCircumstances(run).isUsersCluster ? '' : '; --explain can find the cause'}`;

/** The answer to "Why was my client slower than Kafka?": a line for each part of an outage. */
export function formatDivision(delay: Delay | undefined): string {
  if (delay === undefined) {
    return wrapParagraph(
      'No client was noticeably slower than the cluster, so no client setting caused a delay.',
    );
  }
  const { parts } = delay;
  const total = formatDuration(getTotalMs(parts));
  const longest = findLongestPart(delay);
  return [
    wrapParagraph(`Why was my client slower than Kafka? The outage of ${nameClient(delay)} lasted ${total}:`),
    formatRows(parts.map((part): Row => [formatDuration(part.ms), describeDelayPart(part, delay)])),
    wrapParagraph(blame(longest)),
  ].join('\n\n');
}

/** How long the outage would have been with another value of the setting. */
function predictOutageMs(
  { parts, clusterMs }: Delay,
  { cause, value, ms }: Culprit,
  otherValue: number,
): number {
  // Metadata can have any age when the leader changes, so only the longest time is known.
  if (cause === 'metadata') return getTotalMs(parts) - ms + Math.min(ms, otherValue);
  if (cause === 'answer' && otherValue < clusterMs)
    return getTotalMs(parts) - ms + Math.min(ms, getSilenceMs(clusterMs, otherValue) - clusterMs);
  // Up to two empty fetches follow each other.
  const partMs = cause === 'idle-fetch' ? (ms * otherValue) / value : Math.max(0, ms - (value - otherValue));
  return getTotalMs(parts) - ms + partMs;
}

interface Proof {
  delay: Delay;
  culprit: Culprit;
  otherValue: number;
  /** The outage with this value; null if it is unknown. */
  measuredMs: number | null;
}

export function describeProof({ delay, culprit, otherValue, measuredMs }: Proof): string {
  const { setting, value } = culprit;
  const beforeMs = getTotalMs(delay.parts);
  const predictedMs = predictOutageMs(delay, culprit, otherValue);
  const measured = measuredMs === null ? 'unknown' : formatDuration(measuredMs);
  const isProven =
    measuredMs !== null && beforeMs - measuredMs >= Math.max(1_000, (beforeMs - predictedMs) / 2);
  return [
    `The outage of ${nameClient(delay)}:`,
    formatRows([
      [`${setting}=${value}`, formatDuration(beforeMs)],
      [`${setting}=${otherValue}`, `${measured} (predicted: ${formatDuration(predictedMs)})`],
    ]),
    wrapParagraph(
      isProven
        ? `This confirms that ${setting} caused the delay.`
        : `${setting} alone does not explain the delay, so there is another cause.`,
    ),
  ].join('\n\n');
}

/** The same parts as `formatDivision`, for report.html. */
export function divideDelay(delay: Delay) {
  const parts = delay.parts.map((part) => ({
    ms: part.ms,
    text: describeDelayPart(part, delay),
    isOfClient: isOfClient(part),
  }));
  return { ...delay, client: nameClient(delay), parts, conclusion: blame(findLongestPart(delay)) };
}
