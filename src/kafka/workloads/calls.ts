import { formatDuration } from '../../base/text/words.ts';
import type { RunClock } from '../../model/history/clock.ts';
import type { Operation } from '../../model/history/entry.ts';
import { type RunningWorkload, startOpenLoop } from './open-loop.ts';

interface CallOptions {
  name: string;
  /** Its signal aborts when the call has failed by its timeout, or is no longer needed. */
  call(signal: AbortSignal): unknown;
  intervalMs: number;
  timeoutMs: number;
  record(operation: Operation): void;
  /** Gets what a successful call returned; the text of an HTTP response. */
  onResult?(result: unknown): void;
}

/** Calls a function at a fixed interval, such as a request to an application that uses Kafka. */
export function startCalls(clock: RunClock, options: CallOptions): RunningWorkload {
  const { name, call, intervalMs, timeoutMs, record, onResult } = options;
  const end = new AbortController();
  const loop = startOpenLoop(clock, {
    kind: 'call',
    process: name,
    intervalMs,
    record,
    // Calls end at their timeout, so there are never more.
    maxInFlight: Math.ceil(timeoutMs / intervalMs) + 1,
    async run(_, scheduledNs, begin) {
      const complete = begin(0, scheduledNs);
      try {
        const result = await callWithin(timeoutMs, call, end.signal);
        // What is acknowledged after the end may be missing from what the caller has read since.
        if (!end.signal.aborted) onResult?.(result);
        complete({ outcome: 'ok' });
      } catch (error) {
        // The application may have done its work all the same.
        complete({ outcome: 'unknown', error: { name: messageOf(error) } });
      }
    },
  });
  return {
    async stop() {
      await loop.stop();
      end.abort();
    },
  };
}

/**
 * @throws Error if the function throws, does not end in time, or returns an HTTP response with an error
 *   status
 */
async function callWithin(
  timeoutMs: number,
  call: (signal: AbortSignal) => unknown,
  end: AbortSignal,
): Promise<unknown> {
  const limit = Promise.withResolvers<never>();
  const controller = new AbortController();
  const timer = setTimeout(() => {
    limit.reject(new Error(`no response within ${formatDuration(timeoutMs)}`));
    controller.abort();
  }, timeoutMs).unref();
  try {
    const signal = AbortSignal.any([end, controller.signal]);
    const result = await Promise.race([call(signal), limit.promise]);
    if (!(result instanceof Response)) return result;
    // A connection stays in use until its response is read.
    const text = result.bodyUsed ? undefined : await result.text();
    if (!result.ok) throw new Error(`HTTP ${result.status}`);
    return text;
  } finally {
    clearTimeout(timer);
  }
}

function messageOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  // fetch says only "fetch failed"; the cause says why.
  const { cause } = error;
  if (!(cause instanceof Error)) return error.message;
  return cause.message || ((cause as NodeJS.ErrnoException).code ?? error.message);
}
