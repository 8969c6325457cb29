import type { RunClock } from '../../model/history/clock.ts';
import type { Operation } from '../../model/history/entry.ts';
import { type Attempt, unanswered } from '../requests/attempt.ts';
import { type RunningWorkload, startOpenLoop } from './open-loop.ts';

interface NewClientsOptions {
  intervalMs: number;
  /** The maximum number of clients at the same time, including those after their timeout. */
  maxInFlight?: number;
  /** After this time a client is recorded as UNANSWERED. */
  timeoutMs?: number;
  /** Connects a new client; it must end by itself, also after its timeout. */
  connect(number: number): Promise<Attempt>;
  record(operation: Operation): void;
}

/** Connects new clients at a fixed interval: a cluster may serve known clients, and still reject new ones. */
export function startNewClients(clock: RunClock, options: NewClientsOptions): RunningWorkload {
  const { intervalMs, maxInFlight = 20, timeoutMs = 10_000, connect, record } = options;
  return startOpenLoop(clock, {
    kind: 'connect',
    process: 'new-client',
    intervalMs,
    maxInFlight,
    record,
    async run(number, scheduledNs, begin) {
      const complete = begin(0, scheduledNs);
      const timeout = setTimeout(() => complete(unanswered), timeoutMs).unref();
      complete(await connect(number));
      clearTimeout(timeout);
    },
  });
}
