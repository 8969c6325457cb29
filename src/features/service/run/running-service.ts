/**
 * A service that works, from one run to the next. If nothing is missing at the end of a run, the service can
 * serve the next one, which also takes over the wait for late duplicates.
 */

import { EnvironmentError } from '../../../base/errors.ts';
import { unlessAborted, waitUntil } from '../../../base/promises.ts';
import { formatDuration } from '../../../base/text/words.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import { namePartition } from '../../../model/cluster/partitions.ts';
import type { Revise } from '../../../runner/loop/results.ts';
import { controlService } from './control-service.ts';
import type { ServiceRun } from './current-run.ts';
import { type FinishedRun, finishRun } from './finish-run.ts';
import { observeGroup } from './group.ts';
import { defaultStartMs } from './launch-service.ts';
import { getIdleMs, type RunState, reopenTopics } from './run-state.ts';
import type { ServiceControl } from './service-control.ts';
import { followTopicChanges } from './topic-changes.ts';
import type { WarmService } from './warm-service.ts';
import { untilDrained, untilFlowing } from './warm-up.ts';
import { watchGuarantees } from './watch-guarantees.ts';

export interface RunningService extends ServiceControl, AsyncDisposable {
  /** @param endsInstance whether a fault of this run will end a process of the service */
  prepareForFault(endsInstance: boolean): Promise<void>;
  /**
   * Ends the inputs that are judged, and waits until the service has caught up.
   * @param revise if given, the run does not wait for late duplicates, and is revised when one comes
   * @throws if it cannot be known whether the service has caught up
   */
  finish(revise?: Revise): Promise<void>;
  /** Makes up for the wait that `finish` left out. @returns false if duplicates may still be hidden */
  reportLateDuplicates(): Promise<boolean>;
  /** Whether it has finished, and is fit for another run. */
  canContinue(): boolean;
  /** @throws EnvironmentError if the service has stopped working since its last run */
  continueIn(run: ServiceRun, earlierFailures: string[]): Promise<void>;
}

/**
 * Longer than the intervals of heartbeats and automatic commits. After it, a consumer has found a coordinator
 * that was moved between two runs, and has committed the inputs of the earlier run.
 */
const settleMs = 5_500;
/** A service that is faster sends its next request within any fault. */
const promptMs = 2_000;

/** Begins the first run. @param cleanUp belongs to the result, unless this throws */
export async function keepRunning(warm: WarmService, cleanUp: AsyncDisposableStack): Promise<RunningService> {
  const { currentRun, started, pending, patienceMs, signal } = warm;
  const state: RunState = {
    service: warm,
    firstJudged: 0,
    invalidAtMs: Infinity,
    batchMs: 0,
    membersBeforeFault: [],
  };
  const topics = followTopicChanges(state);
  const guarantees = await watchGuarantees(warm);
  await beginRun(state);
  const listMembers = (): string[] => state.group?.listMembers().map(({ id }) => id) ?? [];
  state.membersBeforeFault = listMembers();
  const warmMembers = listMembers().length;
  let previous: FinishedRun = { isIntact: false, firstTrailing: 0, duplicatesUntilMs: 0 };
  let settledAtMs = 0;
  const reportLateDuplicates = async (mayHaveMoved: boolean): Promise<boolean> => {
    const isComplete = await waitForLateDuplicates(warm, previous.duplicatesUntilMs);
    await currentRun.late.report(previous.isIntact, mayHaveMoved);
    return isComplete;
  };
  const resources = cleanUp.move();
  return {
    reportLateDuplicates: () => reportLateDuplicates(false),
    ...controlService(state, topics),
    async prepareForFault(endsInstance) {
      const atMostMs = Math.max(0, settledAtMs - performance.now());
      await waitUntil(async () => hasCommitted(state.service), { atMostMs, pollMs: 250, signal });
      // A retry that is still waiting would end with its process.
      if (endsInstance) await pauseUntil(previous.duplicatesUntilMs, signal);
      // Otherwise the fault could hit a batch that has only inputs of the warm-up.
      const hasJudged = async (): Promise<boolean> => pending.listBehind(state.firstJudged).length === 0;
      if (state.firstJudged > 0) await waitUntil(hasJudged, { atMostMs: patienceMs, signal });
      const slowestMs = pending.getSlowestMs();
      state.batchMs = slowestMs > promptMs ? slowestMs : 0;
      await guarantees.prepareForFault(endsInstance);
      await started?.recordUsage();
      signal.throwIfAborted();
      state.membersBeforeFault = listMembers();
      currentRun.late.beginFault();
    },
    async finish(revise) {
      previous = await finishRun(state, { guarantees, haveTopicsChanged: topics.hasChanged(), revise });
    },
    // A fault of an instance whose consumer has stopped would prove nothing.
    canContinue: () => previous.isIntact && !signal.aborted && listMembers().length >= warmMembers,
    async continueIn(run, earlierFailures) {
      previous = { ...previous, isIntact: false };
      await leavePreviousRun(state, run, previous);
      settledAtMs = performance.now() + settleMs;
      await resumeInputs(state, previous);
      await beginRun(state, earlierFailures);
    },
    async [Symbol.asyncDispose]() {
      await using _ = resources;
      await state.group?.[Symbol.asyncDispose]();
      const isComplete = await reportLateDuplicates(true);
      const what = 'the wait for late duplicates could not be completed';
      if (!isComplete) await previous.revise?.([{ kind: 'trouble', what, task: 'environment' }]);
    },
  };
}

/** Whether the service has committed each input partition in this run. It has then settled. */
function hasCommitted({ currentRun, read }: WarmService): boolean {
  const committed = currentRun
    .getProgress()
    .partitions.filter(({ readers }) => readers.some(({ ownCommits }) => ownCommits.length > 0))
    .map(({ source }) => source);
  const sources = read.flatMap(({ name, firstOffsets }) =>
    Array.from(firstOffsets.keys(), (partition) => namePartition(name, partition)),
  );
  return sources.length > 0 && sources.every((source) => committed.includes(source));
}

const pauseUntil = (atMs: number, signal: AbortSignal): Promise<unknown> =>
  pause(Math.max(0, atMs - performance.now()), signal);

async function beginRun(state: RunState, earlierFailures?: string[]): Promise<void> {
  const { currentRun, admin, started, began, group, read } = state.service;
  await started?.recordUsage();
  currentRun.emit({ ...began, ...(earlierFailures && { earlierFailures }) });
  const topics = read.map(({ name }) => name);
  if (group !== undefined) state.group = await observeGroup(admin, group, topics, currentRun.emit);
}

async function leavePreviousRun(state: RunState, next: ServiceRun, previous: FinishedRun): Promise<void> {
  const { currentRun, followed, wire, pending } = state.service;
  state.invalidAtMs = Infinity;
  currentRun.enter(next);
  followed?.continue();
  await wire.continue();
  await reopenTopics(state);
  // With a backlog, the fault would hit inputs that this run does not judge.
  await untilDrained(state.service, previous.firstTrailing, getIdleMs(state.service));
  pending.forgetAll();
  // The function of the user may have failed for the output of an odd record.
  Object.assign(state.service.outputs.unreadable, { count: 0, ownCount: 0, error: undefined });
}

/** Leaders were moved between the runs. What that does to the first inputs is no effect of the fault. */
async function resumeInputs(state: RunState, previous: FinishedRun): Promise<void> {
  const { inputs, outputs, pending, rate, abortedInputs, patienceMs, signal } = state.service;
  inputs.write('warm-up', rate);
  await unlessAborted(inputs.writeAborted(abortedInputs, signal), signal);
  const atMostMs = Math.max(patienceMs, defaultStartMs);
  if (!(await untilFlowing(state.service, atMostMs))) {
    const problem = outputs.findProblem();
    if (problem !== undefined) throw new EnvironmentError(problem);
    const silence = `new inputs did not come out within ${formatDuration(atMostMs)}`;
    const what = `the service recovered from this failure, but stopped working before the next one: ${silence}`;
    await previous.revise?.([{ kind: 'trouble', what }]);
    throw new EnvironmentError(`the service stopped working after the previous failure: ${silence}`);
  }
  inputs.write('judged', rate);
  state.firstJudged = pending.next();
}

/** @returns false if that was interrupted, or if an open transaction may hide some */
async function waitForLateDuplicates(
  { outputs, patienceMs, signal }: WarmService,
  untilMs: number,
): Promise<boolean> {
  if (untilMs === 0) return true;
  await pauseUntil(untilMs, signal);
  if (signal.aborted) return performance.now() >= untilMs;
  return await outputs.reachEnd(patienceMs, signal).catch(() => false);
}
