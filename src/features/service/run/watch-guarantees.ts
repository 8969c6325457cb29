/**
 * Gives each guarantee the time that it needs to be checked. A service that commits every few seconds and
 * has a calm group needs next to none.
 */
import { waitUntil } from '../../../base/promises.ts';
import { formatDuration } from '../../../base/text/words.ts';
import { namePartition } from '../../../model/cluster/partitions.ts';
import type { Offsets } from '../events.ts';
import type { ServiceGuarantee } from '../guarantees/guarantee.ts';
import { serviceGuarantees } from '../guarantees/index.ts';
import { hasCommittedFloor } from '../progress/rewinds.ts';
import type { ServiceTopic } from './topics.ts';
import type { WarmService } from './warm-service.ts';
import { untilDrained } from './warm-up.ts';

export interface GuaranteeWatch {
  /** How long a service may take to save its position. */
  limitMs: number;
  /** Waits until the service has finished work that a restart must not repeat. */
  prepareForFault(endsInstance: boolean): Promise<void>;
  /**
   * Call it when the service has caught up.
   * @param offsets where its partitions ended after the last judged input
   * @returns false if a guarantee has used up all of its time
   */
  watchAtRest(offsets: Offsets): Promise<boolean>;
}

/** Kafka Connect, like many services, commits once a minute. */
const minLimitMs = 75_000;
/** Two intervals of automatic commits. A longer wait is announced. */
const briefMs = 11_000;
const pollMs = 250;
const drainMs = 2_000;

/** Leaves out the partitions that have got no record since their topic was opened. */
export async function findEnds(topics: readonly ServiceTopic[]): Promise<Offsets> {
  const ends = await Promise.all(
    topics.map(async ({ name, firstOffsets, findEnds }) =>
      [...(await findEnds())]
        .filter(([partition, end]) => end > (firstOffsets.get(partition) ?? 0))
        .map(([partition, end]) => [namePartition(name, partition), end]),
    ),
  );
  return Object.fromEntries(ends.flat());
}

/** Call it when the warm-up is over. */
export async function watchGuarantees(service: WarmService): Promise<GuaranteeWatch> {
  const { currentRun, inputs, pending, rate, options, signal } = service;
  const limitMs = Math.max(service.patienceMs, minLimitMs);
  /** How far the service had come after its warm-up, and after each run. */
  const marks = [{ offsets: await findEnds(service.read), atMs: performance.now() }];
  /**
   * They have taken long once. To keep a night short, later runs wait for them only if old work is affected.
   */
  const slow = new Set<ServiceGuarantee>();

  const findOldWork = (): Offsets | undefined =>
    marks.findLast(({ atMs }) => performance.now() - atMs > limitMs)?.offsets;
  const canShowRewind = async (): Promise<boolean> => {
    const { partitions, hasRequests } = currentRun.getProgress();
    const hasFloor = (source: string): boolean =>
      hasCommittedFloor(partitions.find((each) => each.source === source));
    return findOldWork() !== undefined || !hasRequests || Object.keys(marks[0]!.offsets).every(hasFloor);
  };
  const listUndecided = (): ServiceGuarantee[] => {
    const now = currentRun.getProgress();
    const ofOldWork = { ...now, caughtUp: { ...now.caughtUp!, offsets: findOldWork() ?? {} } };
    return serviceGuarantees.filter((each) => each.needsTime?.(slow.has(each) ? ofOldWork : now));
  };
  const isDecided = async (): Promise<boolean> => listUndecided().length === 0;
  const waitForVerdicts = async (): Promise<boolean> => {
    if ((await waitUntil(isDecided, { atMostMs: briefMs, pollMs, signal })) || !options.isPatient)
      return true;
    const undecided = listUndecided();
    const subjects = undecided.map(({ subject }) => subject).join(', and ');
    currentRun.say(`waiting up to ${formatDuration(limitMs)} to see ${subjects}`);
    const isInTime = await waitUntil(isDecided, { atMostMs: limitMs - briefMs, pollMs, signal });
    for (const each of undecided) slow.add(each);
    return isInTime;
  };
  return {
    limitMs,
    async prepareForFault(endsInstance) {
      const mustWait = endsInstance && options.isPatient;
      if (mustWait && !(await waitUntil(canShowRewind, { atMostMs: briefMs, pollMs, signal }))) {
        currentRun.say(
          `a consumer of the service has not committed yet; waiting up to ${formatDuration(limitMs)}, so that a restart shows whether it repeats old work`,
        );
        await waitUntil(canShowRewind, { atMostMs: limitMs, pollMs, signal });
      }
      const offsets = findOldWork();
      if (offsets) currentRun.emit({ kind: 'old-work', offsets, ageMs: limitMs });
    },
    async watchAtRest(offsets) {
      marks.push({ offsets, atMs: performance.now() });
      currentRun.emit({ kind: 'service-caught-up', offsets, limitMs });
      if (await isDecided()) return true;
      // Some services commit only when they get a record.
      const first = pending.next();
      inputs.write('trailing', rate);
      const isInTime = await waitForVerdicts();
      await inputs.pause();
      await untilDrained(service, first, drainMs);
      return isInTime;
    },
  };
}
