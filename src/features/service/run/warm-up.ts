/**
 * Before any fault: waits until a service works, and checks that its records can be judged as the user
 * described them.
 */
import { sum } from 'd3-array';
import { EnvironmentError, UsageError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import { formatCount, formatDuration, pluralize } from '../../../base/text/words.ts';
import { isTotal } from '../result-kinds.ts';
import { commandSink } from '../sinks.ts';
import { defaultStartMs, type ServiceParts } from './launch-service.ts';
import { inputsInRow } from './records.ts';
import { findInRetryTopics } from './waiting-inputs.ts';

/** Enough to see a service that leaves out 2 % of its inputs. */
const sampleSize = 200;
/** At a low rate, the sample is smaller. */
const sampleWithinMs = 10_000;
/**
 * With the steady phase, this is longer than the interval of automatic commits. A consumer that is killed
 * before its first commit may skip to the end of the log, which it would not do in production.
 */
const sampleAtLeastMs = 2_500;
/** Without output for so long, an earlier fault has stopped the service already. */
const stoppedAfterMs = 5_000;
/** An API chooses the partitions itself. So many inputs in a row have very likely reached each consumer. */
const maxRequestsInRow = 20;
/** At a low rate, a long row would make each wait take many seconds. */
const getRequestsInRow = (rate: number): number => Math.min(maxRequestsInRow, 6 * rate);
const countPartitions = (topics: ServiceParts['inputTopics']): number =>
  sum(topics, ({ firstOffsets }) => firstOffsets.size);

/** Waits until a new input of each partition has come out. @returns whether that happened in time */
export async function untilFlowing(
  { outputs, inputTopics, pending, format, hasApiOrCommandInput, rate, signal }: ServiceParts,
  atMostMs: number,
  check?: () => void,
): Promise<boolean> {
  const [first, hasNewOutputs] = [pending.next(), outputs.expectEverywhere()];
  const requestsInRow = getRequestsInRow(rate);
  const partitions = countPartitions(inputTopics);
  const isFlowing = async () => {
    check?.();
    if (hasApiOrCommandInput) return pending.hasRow(first, requestsInRow);
    // Before that, some partitions have had no input.
    if (pending.next() <= format.round && (format.check || pending.countSources() < partitions)) return false;
    return format.check === undefined ? pending.listBehind(first).length === 0 : await hasNewOutputs();
  };
  // Otherwise a short wait would end before even a healthy service could be seen to work.
  const lagMs = outputs.getLagMs() + (hasApiOrCommandInput ? (1_000 * requestsInRow) / rate : 0);
  return await waitUntil(isFlowing, { atMostMs: atMostMs + lagMs, signal });
}

/** Like `untilFlowing`, but any new input is enough if not all partitions get one in that time. */
export async function hasOutput(parts: ServiceParts, atMostMs: number): Promise<boolean> {
  const { outputs, inputTopics, pending, format, hasApiOrCommandInput, rate, signal } = parts;
  if (!format.check && pending.getIdleMs() > stoppedAfterMs + outputs.getLagMs()) return false;
  const needed = hasApiOrCommandInput ? getRequestsInRow(rate) : inputsInRow * countPartitions(inputTopics);
  if ((1_000 * needed) / rate < atMostMs || format.check) return await untilFlowing(parts, atMostMs);
  const first = pending.next();
  const hasAny = async (): Promise<boolean> => pending.hasRow(first, 1);
  return await waitUntil(hasAny, { atMostMs: atMostMs + outputs.getLagMs() + 1_000 / rate, signal });
}

/** Waits until the inputs that Kafka has acknowledged so far have come out, too. Lost inputs never do. */
export async function untilDelivered(parts: ServiceParts, atMostMs: number): Promise<void> {
  const { pending, format, signal } = parts;
  if (format.check !== undefined) return;
  const earlier = new Set(pending.listAcknowledged());
  const areDelivered = async () => pending.listMissing().every((number) => !earlier.has(number));
  await waitUntil(areDelivered, { atMostMs, pollMs: 250, signal });
}

/** Waits for the inputs from this number on. @returns false if no input comes out for `silentForMs` */
export async function untilDrained(
  { pending, signal }: ServiceParts,
  first: number,
  silentForMs: number,
): Promise<boolean> {
  while (pending.countWaiting(first) > 0) {
    const waiting = pending.countWaiting(0);
    const hasAdvanced = async (): Promise<boolean> => pending.countWaiting(0) < waiting;
    if (!(await waitUntil(hasAdvanced, { atMostMs: silentForMs, signal }))) return false;
  }
  return true;
}

/** @throws EnvironmentError with the last output of the service if no new inputs come out */
export const requireFlowing = (parts: ServiceParts): Promise<void> => requireOutput(parts, untilFlowing);

/** Like `requireFlowing`, but any input is enough. */
export const requireFirstOutput = (parts: ServiceParts): Promise<void> =>
  requireOutput(parts, ({ pending, signal }, atMostMs, check) => {
    const hasAny = async (): Promise<boolean> => {
      check?.();
      return pending.hasAny();
    };
    return waitUntil(hasAny, { atMostMs, signal });
  });

async function requireOutput(parts: ServiceParts, waitForOutput: typeof untilFlowing): Promise<void> {
  const { started, outputs, pending, format, rate, patienceMs } = parts;
  const { unreadable } = outputs;
  const atMostMs = Math.max(patienceMs, defaultStartMs) + (1_000 * format.round) / rate;
  const requireReadable = (failures: number) => {
    if (failures > format.round && !pending.hasAny()) throw unreadable.error;
  };
  const requireStarting = () => {
    started?.requireStarting();
    // Records of others, for which the user's function fails, can come long before the first output.
    requireReadable(unreadable.ownCount);
  };
  if (await waitForOutput(parts, atMostMs, requireStarting)) return await outputs.followNewPartitions();
  requireReadable(unreadable.count);
  const problem = explainSilence(parts, `within ${formatDuration(atMostMs)}`);
  throw new EnvironmentError(started?.explain(problem) ?? problem);
}

const orTotals = 'For a count or a sum of each key, set --results';

function explainSilence({ inputs, outputs, pending, format }: ServiceParts, within: string): string {
  const problem = inputs.explainRefusal(within) ?? outputs.findProblem();
  if (problem !== undefined) return problem;
  if (pending.deadLetters.size > 0 && !pending.hasAny())
    return `the service sent ${pluralize(pending.deadLetters.size, 'input')} to its dead-letter topic, and processed none ${within}; describe a valid record with --record`;
  if (format.results === 'none')
    return `no consumer group of the service committed new inputs of each partition ${within}; without an output, kafka-chaos judges a service by the commits of its group. If its results can be read, add --output or --output-command`;
  const ofResults = !pending.hasAny() && outputs.translation?.explainSilence();
  if (ofResults) return `no input came out ${within}: ${ofResults}`;
  if (isTotal(format.results) && !pending.hasAny())
    return `no key of an input appeared in ${outputs.name} ${within}; check that each result has its {key}, and that the service accepts the input records`;
  const ofShortIds = !pending.hasAny() && !format.hasFind && format.returned?.explainShortIds();
  if (ofShortIds) return `no input was recognized in ${outputs.name} ${within}; ${ofShortIds}`;
  if (!outputs.hasAny() && outputs.name === commandSink)
    return `the output command printed no id of an input ${within}; check that it prints the field with the id, and that the service accepts the input records. ${orTotals}`;
  if (!outputs.hasAny())
    return `no output appeared in ${outputs.name} ${within}; check the topic names, and that the service accepts the input records`;
  const backlog = 'If the service is working through a backlog, raise --patience or lower --input-rate';
  if (format.check === undefined && !pending.hasAny())
    return `${outputs.name} receives records, but none contains the id of an input; keep the id in the output, or write a "find" function (--record). ${orTotals}. ${backlog}`;
  return `before any fault, new inputs from some partitions did not appear in ${outputs.name} ${within}. ${backlog}; if the service filters records, write a "leavesOut" function (--record)`;
}

/**
 * Follows the first judged inputs through the service.
 * @returns a sentence for the user if the service writes several outputs for an input
 * @throws UsageError if it leaves out inputs
 */
export async function learnShape(parts: ServiceParts): Promise<string | undefined> {
  const { outputs, pending, patienceMs, signal } = parts;
  await waitForSample(parts);
  const sample = pending.listAcknowledged();
  await requireFlowing(parts);
  const shapes = [...outputs.shapes];
  const listValid = (): number[] => sample.filter((number) => !pending.deadLetters.has(number));
  const listMissing = (): number[] =>
    shapes.reduce((rest, [, shape]) => shape.listMissing(rest), listValid());
  const isComplete = async () => listMissing().length === 0;
  const isRead =
    (await waitUntil(isComplete, { atMostMs: patienceMs, signal })) ||
    (await outputs.reachEnd(patienceMs, signal));
  if (!isRead)
    throw new EnvironmentError(
      `before any fault, ${outputs.name} could not be read to the end; check whether it has an open transaction`,
    );
  const listFull = (): string[] =>
    shapes.flatMap(([name, shape]) => (shape.listMissing(listValid()).length === 0 ? name : []));
  if (shapes.length > 1) {
    await requireResultsInStore(parts, listValid());
    // One sink can be slower than another.
    await waitUntil(async () => listFull().length === shapes.length, { atMostMs: sampleWithinMs, signal });
    if (listFull().length > 1) outputs.together.push(...listFull());
  }
  const absent = new Set(listMissing());
  // An input that waits for a retry was not left out.
  const waiting =
    absent.size > 0 ? await findInRetryTopics({ ...parts, read: parts.inputTopics }, absent) : [];
  for (const { number } of waiting) absent.delete(number);
  const missing = absent.size;
  outputs.translation?.learn(listValid());
  const [fanOut] = outputs.translation
    ? []
    : shapes.flatMap(([, shape]) => shape.describeFanOut(sample) ?? []);
  for (const [, shape] of shapes) shape.endLearning();
  if (missing === 0) return fanOut;
  const { count, error } = outputs.unreadable;
  throw new UsageError(
    `before any fault, ${formatCount(missing)} of ${pluralize(sample.length, 'input')} did not appear in ${outputs.name} within ${formatDuration(patienceMs)}; ` +
      (outputs.translation
        ? `check that --results ${parts.format.results} describes the service. If`
        : 'if') +
      ' the service filters these inputs, write a "leavesOut" function (--record). If it has a dead-letter topic, name it with --dead-letters. Otherwise, the service loses records even without a fault' +
      (count === 0 ? '' : `. For ${pluralize(count, 'record')}, ${(error as Error).message}`),
  );
}

/** The inputs that waited for the service to start count too, if each of them came out exactly once. */
async function waitForSample({ outputs, pending, signal }: ServiceParts): Promise<void> {
  const [last, earliestMs] = [pending.next() + sampleSize, performance.now() + sampleAtLeastMs];
  const [shape, ...others] = outputs.shapes.values();
  const isPlain = (): boolean => others.length === 0 && shape!.isOneToOne() && pending.hasRow(0, sampleSize);
  const isEnough = async (): Promise<boolean> =>
    pending.next() >= last || (performance.now() >= earliestMs && isPlain());
  await waitUntil(isEnough, { atMostMs: sampleWithinMs, signal });
}

/** Otherwise the records in a topic would be enough to pass, although the store stays empty. */
async function requireResultsInStore(
  { outputs, patienceMs, signal }: ServiceParts,
  sample: number[],
): Promise<void> {
  const shape = outputs.shapes.get(commandSink);
  if (shape === undefined) return;
  const hasAny = async (): Promise<boolean> => shape.listMissing(sample).length < sample.length;
  if (await waitUntil(hasAny, { atMostMs: patienceMs, signal })) return;
  throw new UsageError(
    `before any fault, the output command printed no id of an input within ${formatDuration(patienceMs)}; check that it prints the field with the id`,
  );
}
