import { pluralize } from '../../../base/text/words.ts';
import type { Revise } from '../../../runner/loop/results.ts';
import { commandSink } from '../sinks.ts';
import { catchUp, catchUpWithCheck, type Ending } from './catch-up.ts';
import { shareOfStragglers } from './late-outputs.ts';
import { recordRelay } from './relay.ts';
import type { RunState } from './run-state.ts';
import { findWaitingInputs } from './waiting-inputs.ts';
import { findEnds, type GuaranteeWatch } from './watch-guarantees.ts';

/** What the next run of the same service takes over. */
export interface FinishedRun {
  /** Whether the service is fit for another run. */
  isIntact: boolean;
  /** The number of the first input that was not judged. */
  firstTrailing: number;
  revise?: Revise | undefined;
  /** Until when the run would have waited for late duplicates, by `performance.now()`; 0 if it did wait. */
  duplicatesUntilMs: number;
}

interface FinishOptions {
  guarantees: GuaranteeWatch;
  haveTopicsChanged: boolean;
  revise: Revise | undefined;
}

/** The output command prints all results twice a second. More of them would slow down the measurement. */
const maxQueriedInputs = 30_000;

/** Ends the judged inputs of a run, waits until each guarantee has a verdict, and records the ending. */
export async function finishRun(state: RunState, options: FinishOptions): Promise<FinishedRun> {
  const { guarantees, haveTopicsChanged, revise } = options;
  const { service } = state;
  const { currentRun, inputs, outputs, pending, format, began, patienceMs } = service;
  const allowsDuplicates = began.expect === 'at-least-once';
  const ignoresDuplicates = allowsDuplicates && service.options.isLight === true;
  const firstTrailing = pending.next();
  const hasRoom = !outputs.shapes.has(commandSink) || firstTrailing < maxQueriedInputs;
  const isReusable = hasRoom && !haveTopicsChanged;
  const isDeferred = !ignoresDuplicates && revise !== undefined && isReusable;
  const awaitsDuplicates = !ignoresDuplicates && !isDeferred;

  const [offsets, ending] = await Promise.all([
    // The catch-up explains why Kafka cannot be used.
    findEnds(service.read).catch(() => undefined),
    format.check ? catchUpWithCheck(service) : catchUp(state, awaitsDuplicates),
  ]);
  const caughtUpAtMs = performance.now();
  const isAtRest = ending.state === 'caught-up' && offsets !== undefined;
  const isInTime = isAtRest && (await guarantees.watchAtRest(offsets));
  const waiting =
    isAtRest && !format.check ? await findWaitingInputs(service, caughtUpAtMs + guarantees.limitMs) : [];
  await recordEnding(state, waiting.length === 0 ? ending : { ...ending, state: 'stuck', waiting });

  // Late duplicates are also noticed while the guarantees are watched.
  const untilMs = caughtUpAtMs + shareOfStragglers * patienceMs;
  const isSound = isInTime && waiting.length === 0;
  // The function of the user judges all records at once, so it cannot tell the runs apart.
  const isIntact = isSound && isReusable && outputs.isFollowing() && !format.check;
  if (isIntact)
    currentRun.late.endRun({ nextNumber: inputs.takeNumber(), firstTrailing, allowsDuplicates, revise });
  return {
    isIntact,
    firstTrailing,
    revise,
    duplicatesUntilMs: isIntact && isDeferred ? untilMs : 0,
  };
}

async function recordEnding({ service, group }: RunState, ending: Ending): Promise<void> {
  const { started, relay, format, followed, wire, outputs } = service;
  const { emit, late } = service.currentRun;
  await started?.recordUsage();
  if (relay !== undefined) await recordRelay(relay, format, emit);
  await followed?.record();
  await wire.endRun();
  const numbers = outputs.translation?.listOverwritten().filter((number) => !late.isEarlier(number)) ?? [];
  if (numbers.length > 0) emit({ kind: 'results-overwritten', numbers });
  const lastLine = service.getLastLine();
  emit({ kind: 'pipeline-ended', ...ending, ...(lastLine && { lastLine }) });
  await group?.[Symbol.asyncDispose]();
  const repeated = await late.report(ending.state === 'caught-up');
  const what = `the service also repeated ${pluralize(repeated, 'input')} of earlier runs`;
  if (repeated > 0) emit({ kind: 'note', what, qualifiesFault: true });
}
