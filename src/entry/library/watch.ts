/**
 * Measures how long something that a program can call was unavailable, such as a service that uses Kafka:
 * with the windows, the bounds and the stalls of the probe (history/measures/availability.ts).
 */
import { EnvironmentError } from '../../base/errors.ts';
import { formatDuration } from '../../base/text/words.ts';
import { unanswered } from '../../kafka/requests/attempt.ts';
import { startCalls } from '../../kafka/workloads/calls.ts';
import { observeTestMachine } from '../../kafka/workloads/observers/test-machine.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import { startClock } from '../../model/history/clock.ts';
import type { Entry } from '../../model/history/entry.ts';
import { sortByTime } from '../../model/history/in-order.ts';
import { measureAvailability } from '../../model/history/measures/availability.ts';
import { isSent } from '../../model/history/measures/outcomes.ts';
import { ceilMs } from '../../model/history/measures/time.ts';
import type { Window } from '../../model/history/measures/windows.ts';
import { waitUntilWritable } from '../../runner/conditions.ts';

/** The options of `cluster.watch`. */
export interface WatchOptions {
  /** Time between calls. A new call starts even if earlier calls have not completed. Default: 100 ms. */
  intervalMs?: number;
  /** A call that takes longer than this counts as failed, and its signal is aborted. Default: 10 s. */
  timeoutMs?: number;
}

/** Times are milliseconds since the watch began. */
export interface WatchResult {
  name: string;
  ok: number;
  failed: number;
  /** How long the slowest successful call took. */
  slowestMs: number;
  /** The number of failed calls, by error message. */
  errors: Record<string, number>;
  /** The outages: periods longer than `thresholdMs` without a successful call. */
  windows: Window[];
  /** The upper bound of the longest outage; 0 if there was no outage. */
  longestMs: number;
  /** The total duration of all outages. */
  unavailableMs: number;
  /** Gaps shorter than this do not count as outages. It is five times `intervalMs`, and at least 250 ms. */
  thresholdMs: number;
  /** The longest gap that was not counted as an outage because the test machine itself stalled. */
  longestMaskedMs: number;
}

/** The running measurement that `cluster.watch` returns. `await using` stops it at the end of the block. */
export interface Watch extends AsyncDisposable {
  name: string;
  /**
   * The strings that successful calls returned, such as order ids. For an HTTP response, this is its body.
   */
  acknowledged: readonly string[];
  /**
   * Waits until calls have succeeded for three seconds without an outage.
   * @throws Error after `timeoutMs` (default: 60 s)
   */
  untilAvailable(options?: { timeoutMs?: number }): Promise<void>;
  /** Returns the result so far. */
  result(): Promise<WatchResult>;
  /** Stops calling the function, and returns the final result. */
  stop(): Promise<WatchResult>;
}

/** A watch that also hears of faults: a busy machine explains a pause only before the first one. */
export interface FaultAwareWatch extends Watch {
  faultBegins(): void;
  /** Whether it can still acknowledge items. */
  isRunning(): boolean;
}

/** For each result of `cluster.records`: how many items each watch had acknowledged when the read began. */
export const acknowledgedBeforeRead = new WeakMap<object, ReadonlyMap<Watch, number>>();

const defaults = { intervalMs: 100, timeoutMs: 10_000 };
const recoveryTimeoutMs = 60_000;

export function startWatch(
  name: string,
  call: (signal: AbortSignal) => unknown,
  options: WatchOptions = {},
  cluster: Pick<Cluster, 'relay'> = {},
): FaultAwareWatch {
  const { intervalMs, timeoutMs } = { ...defaults, ...options };
  const clock = startClock();
  const end = new AbortController();
  const entries: Entry[] = [];
  const acknowledged: string[] = [];
  let lastOkNs: number | null = null;
  let lastOkSentNs: number | null = null;
  observeTestMachine(clock, (event) => entries.push(event), end.signal, cluster);
  const broken = new AbortController();
  const watchingRelay = cluster.relay?.watch({
    fail: (what) => broken.abort(new EnvironmentError(`${what}, so ${name} could not be measured`)),
  });
  const calls = startCalls(clock, {
    name,
    call,
    intervalMs,
    timeoutMs,
    onResult: (result) => typeof result === 'string' && result !== '' && acknowledged.push(result),
    record(operation) {
      entries.push(operation);
      if (operation.outcome !== 'ok') return;
      lastOkNs = operation.completedNs;
      lastOkSentNs = Math.max(lastOkSentNs ?? 0, operation.invokedNs);
    },
  });

  let stopping: Promise<void> | undefined;
  const stop = () => {
    stopping ??= calls.stop().finally(() => {
      entries.push({ type: 'event', timeNs: clock.now(), kind: 'phase', name: 'end' });
      end.abort();
      watchingRelay?.[Symbol.dispose]();
    });
    return stopping;
  };
  const result = async () => {
    broken.signal.throwIfAborted();
    return await measure(name, intervalMs, entries);
  };
  return {
    name,
    acknowledged,
    result,
    async stop() {
      await stop();
      return await result();
    },
    isRunning: () => !end.signal.aborted,
    faultBegins: () => entries.push({ type: 'event', timeNs: clock.now(), kind: 'phase', name: 'fault' }),
    async untilAvailable({ timeoutMs: atMostMs = recoveryTimeoutMs } = {}) {
      const pulse = { intervalMs: () => intervalMs, status: () => [{ lastOkNs, lastOkSentNs }] };
      if (await waitUntilWritable(pulse, clock, atMostMs, end.signal)) return;
      broken.signal.throwIfAborted();
      const lastError = listErrors(entries).at(-1);
      const why = lastError === undefined ? 'no call has completed' : `last error: ${lastError}`;
      throw new Error(`${name} is still unavailable after ${formatDuration(atMostMs)}; ${why}`);
    },
    [Symbol.asyncDispose]: stop,
  };
}

async function measure(name: string, intervalMs: number, entries: readonly Entry[]): Promise<WatchResult> {
  const availability = measureAvailability({ kind: 'call', intervalMs, partitions: [0] });
  let slowestMs = 0;
  for (const entry of await sortByTime([...entries])) {
    availability.add(entry);
    if (entry.type !== 'operation' || entry.outcome !== 'ok') continue;
    slowestMs = Math.max(slowestMs, ceilMs(entry.completedNs - entry.invokedNs));
  }
  const { ok, fail, unknown, partitions, longestMs, unavailableMs, ...rest } = availability.result();
  return {
    name,
    ok,
    failed: fail + unknown,
    slowestMs,
    errors: countEach(listErrors(entries)),
    windows: partitions[0]!.windows,
    longestMs: longestMs ?? 0,
    unavailableMs: unavailableMs ?? 0,
    thresholdMs: rest.thresholdMs,
    longestMaskedMs: rest.longestMaskedMs,
  };
}

/**
 * The messages of the calls that failed, in order. Calls that were not sent, or that the end of the watch cut
 * off, have none.
 */
function listErrors(entries: readonly Entry[]): string[] {
  return entries.flatMap((entry) => {
    if (entry.type !== 'operation' || entry.error === undefined) return [];
    return isSent(entry) && entry.error !== unanswered.error ? [entry.error.name] : [];
  });
}

function countEach(texts: readonly string[]): Record<string, number> {
  const groups = Map.groupBy(texts, (text) => text);
  return Object.fromEntries([...groups].map(([text, all]) => [text, all.length]));
}
