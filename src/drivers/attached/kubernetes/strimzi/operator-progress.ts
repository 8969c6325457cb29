import { formatDuration } from '../../../../base/text/words.ts';
import { compareWarnings } from './operator-warnings.ts';
import {
  canContinueLater,
  findFailure,
  formatGenerations,
  isPaused,
  listPodsToRoll,
  listRequests,
  listUnready,
  type OperatorState,
} from './operator-work.ts';

/** Covers the steps of a reconciliation that no resource shows. */
const settlesWithinMs = 15_000;
/** By default, the operator reconciles every two minutes. */
const reconcilesWithinMs = 150_000;
/** By default, the operator itself waits only five minutes for a pod, but it retries. */
const stalledAfterMs = 1_800_000;

export interface OperatorProgress {
  /** @param state or the reason why it could not be read */
  add(state: OperatorState | Error, nowMs: number): void;
  /** Whether its resources could be read, and have shown neither work nor a new failure. */
  isIdle(): boolean;
  /** What the watch is waiting for, as a phrase. */
  describe(): string;
  /**
   * @param beginByMs the time after which the operator is no longer expected to begin or to be resumed
   * @returns whether there is no reason to wait any longer
   */
  isOver(beginByMs: number): boolean;
  /** @returns undefined only if the operator has finished without a failure */
  findProblem(): string | undefined;
}

/** Decides from a series of states whether Strimzi's operator has begun, finished or failed. */
export function trackOperator(first: OperatorState): OperatorProgress {
  let last = first;
  let isReadable = true;
  let hasBegun = listRequests(first).length > 0;
  let pending: string[] = [];
  let failure: string | undefined;
  let [fingerprint, changedMs, polledMs] = ['', 0, 0];
  /** The operator only logs that a manual rolling update has failed, and removes the annotation anyway. */
  const uidsToReplace = new Set<string>();
  const expectRestarts = (names: readonly string[]): void => {
    for (const { metadata } of last.pods) if (names.includes(metadata.name)) uidsToReplace.add(metadata.uid);
  };
  expectRestarts(listPodsToRoll(first));

  const isQuietFor = (durationMs: number): boolean => polledMs - changedMs >= durationMs;
  const quoteRejections = (): string => compareWarnings(first, last).rejections.join(', ');
  // Each reconciliation tries a reverted scale-down again.
  const getSettlingMs = (): number =>
    canContinueLater(first, last) || quoteRejections() !== '' ? reconcilesWithinMs : settlesWithinMs;
  const hasFinished = (): boolean => hasBegun && pending.length === 0 && isQuietFor(getSettlingMs());
  const describe = (): string => {
    if (pending[0] !== undefined) return pending[0];
    if (quoteRejections() !== '') return `it may try again after ${quoteRejections()}`;
    return hasBegun
      ? `more work may follow within ${formatDuration(getSettlingMs())}`
      : 'its resources show no pending change';
  };
  return {
    describe,
    isIdle: () => isReadable && !hasBegun && failure === undefined,
    add(state, nowMs) {
      isReadable = !(state instanceof Error);
      if (state instanceof Error) pending = [`its resources cannot be read (${state.message})`];
      else {
        const requests = listRequests(state);
        pending = [...listUnready(state), ...requests];
        hasBegun ||= requests.length > 0 || formatGenerations(state) !== formatGenerations(first);
        // The change may be the repair of an earlier failure.
        if (findFailure(state.kafka) !== findFailure(last.kafka)) failure ??= findFailure(state.kafka);
        const known = listPodsToRoll(last);
        expectRestarts(listPodsToRoll(state).filter((name) => !known.includes(name)));
        last = state;
      }
      const current = [
        pending,
        quoteRejections(),
        formatGenerations(last),
        last.pods.map(({ metadata }) => metadata.uid),
      ].join();
      if (current !== fingerprint) [fingerprint, changedMs] = [current, nowMs];
      polledMs = nowMs;
    },
    isOver(beginByMs) {
      // The next reconciliation may continue the rolling update, which must still be measured.
      if (failure !== undefined && findFailure(last.kafka) !== undefined)
        return isQuietFor(reconcilesWithinMs);
      if (!hasBegun || isPaused(last.kafka)) return polledMs >= beginByMs;
      return hasFinished() || isQuietFor(stalledAfterMs);
    },
    findProblem() {
      if (failure !== undefined) return `Strimzi's operator reported a failure: ${failure}`;
      if (!hasFinished())
        return `Strimzi's operator has not ${hasBegun ? 'finished' : 'begun'}: ${describe()}`;
      if (quoteRejections() !== '')
        return `Strimzi's operator has not carried out the change: ${quoteRejections()}; undo the change in the resource, or the operator may apply it later, unwatched`;
      const skipped = last.pods.flatMap(({ metadata }) =>
        uidsToReplace.has(metadata.uid) ? metadata.name : [],
      );
      if (skipped.length === 0) return undefined;
      return `Strimzi's operator ended the rolling update, but did not restart ${skipped.join(', ')} during the watch; check the operator's log`;
    },
  };
}
