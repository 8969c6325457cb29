/**
 * The turn of one run with a service that works: its judged inputs, its faults and its ending. If nothing is
 * missing then, the service can serve the next run, which also takes over the wait for late duplicates.
 */

import { EnvironmentError } from '../../../base/errors.ts';
import { unlessAborted, waitUntil } from '../../../base/promises.ts';
import { formatDuration, pluralize } from '../../../base/text/words.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import type { ServiceControl } from '../../../model/cluster/service-control.ts';
import { commandOutlet } from '../sinks.ts';
import { catchUp, catchUpWithCheck, type DuplicateWait, type Ending } from './catch-up.ts';
import type { ServiceRun } from './current-run.ts';
import { type GroupObserver, observeGroup } from './group.ts';
import { maxRate } from './inputs.ts';
import { type Revise, shareOfStragglers } from './late-outputs.ts';
import { sendOddInput } from './odd-inputs.ts';
import { recordRelay } from './relay.ts';
import { followTopicChanges } from './topic-changes.ts';
import { openTopic, type ServiceTopic } from './topics.ts';
import { findWaitingInputs } from './waiting-inputs.ts';
import type { WarmService } from './warm-service.ts';
import { defaultStartMs, hasOutput, untilDelivered, untilDrained, untilFlowing } from './warm-up.ts';
import { findEnds, watchGuarantees } from './watch-guarantees.ts';

export interface RunningService extends ServiceControl, AsyncDisposable {
  /** @param endsInstance whether a fault of this run will end a process of the service */
  prepareForFault(endsInstance: boolean): Promise<void>;
  /**
   * Ends the inputs that are judged, and waits until the service has caught up.
   * @param revise if given, the run does not wait for late duplicates, and is revised when one comes
   * @throws if it cannot be known whether the service has caught up
   */
  finish(revise?: Revise): Promise<void>;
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
/** A service without output for so long has no backlog. It may be waiting for a full batch. */
const idleMs = 2_000;
/** The output command prints all results twice a second. More of them would slow down the measurement. */
const maxQueriedInputs = 30_000;
/** A service that has exited so often at an invalid record, and has just done so again, is stuck. */
const crashLoop = { exits: 5, lastWithinMs: 1_000 };

/** Begins the first turn. */
export async function takeTurns(warm: WarmService): Promise<RunningService> {
  const { stage, admin, started, inputs, outputs, progress, format, group, patienceMs, signal } = warm;
  const { emit, late } = stage;
  const { chain } = warm.began;
  /** Its topics begin where they ended before the present run. */
  let service = warm;
  const listRead = (): readonly ServiceTopic[] => service.read;
  const input = listRead().map(({ name }) => name);
  let groupObserver: GroupObserver | undefined;
  let isIntact = false;
  let invalidAtMs = Infinity;
  let settledAtMs = 0;
  let firstJudged = 0;
  let firstTrailing = 0;
  /** The previous run, and until when it would have waited for late duplicates. */
  let previous: { revise?: Revise | undefined; untilMs: number } = { untilMs: 0 };

  const waitUntilMs = (atMs: number): Promise<unknown> =>
    pause(Math.max(0, atMs - performance.now()), signal);
  const begin = async (earlierFailures?: string[]): Promise<void> => {
    await started?.recordUsage();
    emit({ ...warm.began, ...(earlierFailures && { earlierFailures }) });
    if (group !== undefined) groupObserver = await observeGroup(admin, group, input, emit);
  };
  const isInCrashLoop = (): boolean =>
    started !== undefined &&
    started.countExits(invalidAtMs) >= crashLoop.exits &&
    started.countExits(performance.now() - crashLoop.lastWithinMs) > 0;
  const requireStillWorking = async (): Promise<void> => {
    const atMostMs = Math.max(patienceMs, defaultStartMs);
    if (await untilFlowing(service, atMostMs)) return;
    const problem = outputs.findProblem();
    if (problem !== undefined) throw new EnvironmentError(problem);
    const silence = `new inputs did not come out within ${formatDuration(atMostMs)}`;
    const what = `the service recovered from this failure, but stopped working before the next one: ${silence}`;
    await previous.revise?.([{ kind: 'trouble', what }]);
    throw new EnvironmentError(`the service stopped working after the previous failure: ${silence}`);
  };
  /** @returns false if that was interrupted, or if an open transaction may hide some */
  const waitForLateDuplicates = async (): Promise<boolean> => {
    if (previous.untilMs === 0) return true;
    await waitUntilMs(previous.untilMs);
    if (signal.aborted) return performance.now() >= previous.untilMs;
    return await outputs.reachEnd(patienceMs, signal).catch(() => false);
  };
  const reopenTopics = async (): Promise<void> => {
    const reopen = ({ name }: ServiceTopic): Promise<ServiceTopic> => openTopic(admin, name);
    const inputTopics = await Promise.all(warm.inputTopics.map(reopen));
    const read = await Promise.all(warm.read.map(reopen));
    service = { ...warm, inputTopics, read, relay: warm.relay && (await reopen(warm.relay)) };
  };
  const listAssigned = (): string[] => groupObserver?.listAssigned() ?? [];
  const topics = followTopicChanges(warm, { listRead, reopenTopics, listAssigned });
  const guarantees = await watchGuarantees(warm);
  /** Waits until the service has caught up, and then until each guarantee has a verdict. */
  const findEnding = async (duplicates: DuplicateWait): Promise<Ending & { isSound: boolean }> => {
    const [offsets, ending] = await Promise.all([
      findEnds(listRead()),
      format.check === undefined
        ? catchUp({ ...service, isChain: chain !== undefined }, duplicates, isInCrashLoop)
        : catchUpWithCheck(service),
    ]);
    if (ending.state !== 'caught-up') return { ...ending, isSound: false };
    const untilMs = performance.now() + guarantees.limitMs;
    const isSound = await guarantees.watchAtRest(offsets);
    const waiting = format.check === undefined ? await findWaitingInputs(service, untilMs) : [];
    return waiting.length === 0
      ? { ...ending, isSound }
      : { ...ending, state: 'stuck', waiting, isSound: false };
  };

  await begin();
  const listMembers = (): string[] => groupObserver?.listMembers() ?? [];
  let membersBeforeFault = listMembers();
  const warmMembers = membersBeforeFault.length;
  return {
    ...{
      input,
      group,
      output: warm.output,
      nextTopic: warm.nextTopic,
      store: warm.store,
      rate: warm.rate,
      startMs: warm.startMs,
      topics,
      changeAddress: warm.changeAddress,
      dependencies: warm.dependencies,
      hasOtherClients: warm.hasOtherClients,
    },
    ...(chain && {
      isInChain: true,
      isTransactional: warm.wire.seen.clients.values().some(({ transactionMs }) => transactionMs),
    }),
    instances: started?.instances ?? [],
    ...(warm.isHttp && { countAccepted: () => progress.listAcknowledged().length }),
    listMembersBeforeFault: () => membersBeforeFault,
    canSignal: async (instance) => (await started?.canSignal(instance)) ?? false,
    join: async (instance) => await started?.join(instance),
    untilFlowing: (atMostMs) => untilFlowing(service, atMostMs),
    hasOutput: (atMostMs) => hasOutput(service, atMostMs),
    untilDelivered: (atMostMs) => untilDelivered(service, atMostMs),
    async scaleInputs(factor) {
      emit({ kind: 'inputs-scaled', factor });
      if (factor > 0) return inputs.write('judged', Math.min(maxRate, factor * warm.rate));
      await inputs.pause();
      await untilDrained(service, firstJudged, idleMs + outputs.getLagMs());
    },
    sendOddInput(oddity) {
      if (oddity === 'invalid') invalidAtMs = performance.now();
      return sendOddInput(oddity, listRead()[0], { ...service, emit });
    },
    async prepareForFault(endsInstance) {
      // A retry that is still waiting would end with its process.
      await waitUntilMs(Math.max(settledAtMs, endsInstance ? previous.untilMs : 0));
      // Otherwise the fault could hit a batch that has only inputs of the warm-up.
      const hasJudged = async (): Promise<boolean> => progress.listBehind(firstJudged).length === 0;
      if (firstJudged > 0) await waitUntil(hasJudged, { atMostMs: patienceMs, signal });
      await guarantees.prepareForFault(endsInstance);
      await started?.recordUsage();
      signal.throwIfAborted();
      membersBeforeFault = listMembers();
      late.beginFault();
    },
    async finish(revise) {
      firstTrailing = progress.next();
      const hasRoom = !outputs.shapes.has(commandOutlet) || progress.next() < maxQueriedInputs;
      const isReusable = hasRoom && !topics.hasChanged();
      const duplicates = warm.isBrief ? 'brief' : revise && isReusable ? 'later' : 'full';
      const { isSound, ...ending } = await findEnding(duplicates);
      const untilMs = performance.now() + shareOfStragglers * patienceMs;
      await started?.recordUsage();
      if (service.relay !== undefined) await recordRelay(service.relay, format, emit);
      await warm.followed?.record();
      await warm.wire.endRun();
      emit({ kind: 'pipeline-ended', ...ending });
      await groupObserver?.[Symbol.asyncDispose]();
      const repeated = await late.report(ending.state === 'caught-up');
      const what = `the service also repeated ${pluralize(repeated, 'input')} of earlier runs`;
      if (repeated > 0) emit({ kind: 'note', what, qualifiesFault: true });
      // The function of the user judges all records at once, so it cannot tell the runs apart.
      isIntact = isSound && outputs.isFollowing() && isReusable && !format.check;
      previous = { revise, untilMs: isIntact && duplicates === 'later' ? untilMs : 0 };
      const allowsDuplicates = warm.began.expect === 'at-least-once';
      if (isIntact) late.endRun({ nextNumber: inputs.takeNumber(), firstTrailing, allowsDuplicates, revise });
    },
    // A fault of an instance whose consumer has stopped would prove nothing.
    canContinue: () => isIntact && !signal.aborted && listMembers().length >= warmMembers,
    async continueIn(run, earlierFailures) {
      [isIntact, invalidAtMs] = [false, Infinity];
      stage.enter(run);
      warm.followed?.continue();
      await warm.wire.continue();
      await reopenTopics();
      // With a backlog, the fault would hit inputs that this run does not judge.
      await untilDrained(service, firstTrailing, idleMs + outputs.getLagMs());
      progress.forgetAll();
      // Leaders were moved between the runs. What that does to the first inputs is no effect of the fault.
      inputs.write('warm-up', warm.rate);
      settledAtMs = performance.now() + settleMs;
      await unlessAborted(inputs.writeAborted(warm.abortedInputs, signal), signal);
      await requireStillWorking();
      inputs.write('judged', warm.rate);
      firstJudged = progress.next();
      await begin(earlierFailures);
    },
    async [Symbol.asyncDispose]() {
      await using _ = warm.resources;
      await groupObserver?.[Symbol.asyncDispose]();
      const isComplete = await waitForLateDuplicates();
      await late.report(isIntact);
      const what = 'the wait for late duplicates could not be completed';
      if (!isComplete) await previous.revise?.([{ kind: 'trouble', what, task: 'environment' }]);
    },
  };
}
