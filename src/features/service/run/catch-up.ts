/**
 * Waits until a service has done all that it will do. Until then, a missing record is late, and not lost.
 */
import { isDeepStrictEqual } from 'node:util';
import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import type { BodyOf } from '../../../model/history/entry.ts';
import { nsPerMs } from '../../../model/history/measures/time.ts';
import { findCommitted, getPartition, listCommits, listEndings } from '../progress/progress.ts';
import { shareOfStragglers } from './late-outputs.ts';
import type { ServiceParts } from './launch-service.ts';
import type { ServiceRecord } from './records.ts';
import type { RunState } from './run-state.ts';
import { toServiceRecord } from './topics.ts';

export type Ending = Omit<BodyOf<'pipeline-ended'>, 'kind'>;

/** A service that still works after this many times the patience is behind. */
const maxWaitFactor = 15;
/** So many inputs in a row take every way through a service that repartitions them. */
const inputsInRow = 100;
/** A service that has exited so often at an invalid record, and has just done so again, is stuck. */
const crashLoop = { exits: 5, lastWithinMs: 1_000 };

/**
 * Writes on, until a new input of each partition has come out: then the service has passed all earlier ones.
 * A crash loop ends the wait, because more patience would not help.
 */
export async function catchUp(run: RunState, awaitsDuplicates: boolean): Promise<Ending> {
  const parts = run.service;
  const { inputs, outputs, pending, hasApiOrCommandInput, began, patienceMs, signal } = parts;
  const hasUnseenPartitions = hasApiOrCommandInput || began.chain !== undefined;
  await outputs.followNewPartitions();
  const [first, beganMs] = [pending.next(), performance.now()];
  inputs.write('trailing', parts.rate);
  const findState = async () => {
    const behind = pending.listBehind(first);
    if (behind.length === 0) return 'caught-up';
    const silenceMs = Math.min(pending.getSilenceMs(behind), performance.now() - beganMs);
    return silenceMs > patienceMs || isInCrashLoop(run) ? 'stuck' : undefined;
  };
  let state: Ending['state'] =
    (await waitUntil(findState, { atMostMs: maxWaitFactor * patienceMs, signal })) || 'behind';
  const behind = pending.listBehind(first);
  if (state === 'stuck' && !hasApiOrCommandInput && !pending.hasAcknowledged(behind))
    throw new EnvironmentError(
      `Kafka accepts no writes to ${behind.join(', ')}, so it is unknown whether the service has caught up`,
    );
  if (state === 'caught-up') {
    const neverStored = await findAbsent(parts);
    // An inner step can still be stopped for a part of the records.
    const isWhole = async () =>
      pending.listMissing().every((number) => neverStored.has(number)) || pending.hasRow(first, inputsInRow);
    const rowMs = hasUnseenPartitions ? (1_000 * inputsInRow) / parts.rate : 0;
    const findEnd = async () => ((await isWhole()) ? 'caught-up' : isInCrashLoop(run) && 'stuck');
    state = (await waitUntil(findEnd, { atMostMs: patienceMs + rowMs, pollMs: 250, signal })) || state;
  }
  await inputs.pause();

  const absent = await findAbsent(parts);
  for (const number of absent) pending.forget(number);
  const ending = { absent: [...absent], problems: null };
  if (state === 'stuck') await requireVisible(parts);
  if (state !== 'caught-up') return { ...ending, state };

  if (!(await outputs.reachEnd(patienceMs, signal))) return { ...ending, state: 'behind' };
  if (!awaitsDuplicates && pending.listMissing().length === 0) return { ...ending, state };
  let missing: number;
  const hasFewer = async () => pending.listMissing().length < missing;
  const getWaitMs = () =>
    Math.max(0, shareOfStragglers * patienceMs - (hasUnseenPartitions ? 0 : getRetryTimeMs(parts)));
  do missing = pending.listMissing().length;
  while (
    (awaitsDuplicates || missing > 0) &&
    (await waitUntil(hasFewer, { atMostMs: getWaitMs(), pollMs: 250, signal }))
  );
  // An open transaction can hide missing records, and duplicates.
  if (!(await outputs.reachEnd(patienceMs, signal))) return { ...ending, state: 'behind' };
  if (pending.listMissing().length === 0) return { ...ending, state };
  if (!pending.hasRow(first, inputsInRow)) {
    await requireVisible(parts);
    // Behind an API or another service, a stalled partition shows only as gaps among the new inputs.
    if (hasUnseenPartitions) return { ...ending, state: 'stuck' };
  }
  await outputs.searchAgain(pending.listMissing());
  return { ...ending, state };
}

const isInCrashLoop = ({ service: { started }, invalidAtMs }: RunState): boolean =>
  started !== undefined &&
  started.countExits(invalidAtMs) >= crashLoop.exits &&
  started.countExits(performance.now() - crashLoop.lastWithinMs) > 0;

/**
 * How long the service has already had to retry a missing input. One lost input decides the verdict. An
 * instance that ended after its commit may have left the input in a store, so its successor still gets time.
 * @returns Infinity if no instance has ever fetched the input, and 0 if nothing is known
 */
export function getRetryTimeMs({ pending, currentRun, started }: ServiceParts): number {
  const now = currentRun.getProgress();
  const endedNs = listEndings(now).at(-1)?.toNs;
  if (endedNs === undefined || started?.instances.length !== 1) return 0;
  const sinceMs = (now.untilNs - endedNs) / nsPerMs;
  return pending.locate(new Set(pending.listMissing())).reduce((longestMs, { number, source, offset }) => {
    const partition = getPartition(now, source);
    const fetches = partition.fetched.filter(({ atNs }) => atNs > endedNs);
    const isSkipped = fetches.length > 0 && fetches.every((each) => each.offset > offset);
    if (isSkipped && pending.getAgeMs(number) < sinceMs) return Infinity;
    return Math.max(longestMs, findCommitted(listCommits(partition), endedNs) > offset ? sinceMs : 0);
  }, 0);
}

/** @throws EnvironmentError if the output command, and not the service, may be why results are missing */
async function requireVisible({ outputs, patienceMs, signal }: ServiceParts): Promise<void> {
  if (outputs.getLagMs() > 0) await outputs.reachEnd(patienceMs, signal);
  const problem = outputs.findProblem();
  if (problem !== undefined) throw new EnvironmentError(problem);
}

/**
 * Without an acknowledgement, and after a loss in Kafka, only the log knows whether a missing input exists.
 */
async function findAbsent({
  hasApiOrCommandInput,
  inputTopics,
  outputs: { translation },
  pending,
  format,
}: ServiceParts): Promise<Set<number>> {
  const missing = hasApiOrCommandInput ? [] : pending.listMissing();
  // A count does not say which input it lacks, so any input of the key can be the one that Kafka has lost.
  const isCount = format.results === 'count-per-key';
  const absent = new Set(isCount ? translation!.listRelated(missing) : missing);
  // An open transaction of others would hide the inputs behind it from a reader of committed records.
  for (const topic of absent.size === 0 ? [] : inputTopics)
    await topic.read('read_uncommitted', (record) =>
      absent.delete(format.findInInput(toServiceRecord(record)) ?? -1),
    );
  if (isCount) for (const number of absent) translation!.excuse(number);
  return absent;
}

/**
 * Like `catchUp`, for a service whose outputs a function of the user checks. They are wrong only if the same
 * problems stay for the whole patience, and the service then still reacts to new inputs.
 */
export async function catchUpWithCheck(parts: ServiceParts): Promise<Ending> {
  const { inputs, outputs, inputTopics, format, patienceMs, signal } = parts;
  await inputs.pause();
  const written: (ServiceRecord & { topic: string })[] = [];
  for (const { name: topic, read } of inputTopics)
    await read('read_committed', (record) => written.push({ ...toServiceRecord(record), topic }));
  let problems: string[] = [];
  let changedMs = performance.now();
  let seen = 0;
  const isDecided = async () => {
    const found = format.check!(written, outputs.kept);
    // The user's phrases need not change while the service works off a backlog.
    const isWorking = found.length > 0 && outputs.kept.length > seen && outputs.kept.length < written.length;
    seen = outputs.kept.length;
    if (isWorking || !isDeepStrictEqual(found, problems)) [problems, changedMs] = [found, performance.now()];
    if (performance.now() - changedMs <= (problems.length === 0 ? shareOfStragglers : 1) * patienceMs)
      return false;
    // An open transaction can hide further outputs.
    return (
      (await outputs.reachEnd(patienceMs, signal)) &&
      isDeepStrictEqual(format.check!(written, outputs.kept), problems)
    );
  };
  const limit = { atMostMs: maxWaitFactor * patienceMs, pollMs: 500, signal };
  if (!(await waitUntil(isDecided, limit))) return { state: 'behind', absent: [], problems };
  if (problems.length === 0) return { state: 'caught-up', absent: [], problems };
  inputs.write('trailing', parts.rate);
  const reacts = await waitUntil(outputs.expectEverywhere(), { atMostMs: patienceMs, signal });
  await inputs.pause();
  return { state: reacts ? 'caught-up' : 'stuck', absent: [], problems };
}
