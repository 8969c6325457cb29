/**
 * Quotas (KIP-219). A broker answers a client that has exceeded its quota at once, with `throttle_time_ms`,
 * and then reads nothing from that connection for this time. The probe waits as any client does: new
 * connections would get around the quota, at the cost of the applications that share it.
 */

import type { Connection } from '@platformatic/kafka';
import type { Attempt } from './attempt.ts';
import { isOpen } from './reauthentication.ts';

/** A broker leaves all partitions out of its response to a fetch that exceeds a quota. */
export class ThrottledError extends Error {
  throttleMs: number;
  constructor(throttleMs: number) {
    super('a quota (consumer_byte_rate or request_percentage) throttles the reads of kafka-chaos');
    this.throttleMs = throttleMs;
  }
}

/** The throttle time of a response that was thrown as an error; 0 if it has none. */
export function getThrottleMs(thrown: unknown): number {
  if (thrown instanceof ThrottledError) return thrown.throttleMs;
  return (thrown as { response?: { throttleTimeMs?: number } }).response?.throttleTimeMs ?? 0;
}

/** The result of an attempt that a quota prevented. */
export const throttled: Attempt = { outcome: 'fail', error: { name: 'THROTTLED' } };

/**
 * Failed writes count against a quota, too. During an outage, the probe waits no longer than this, so that it
 * notices the end.
 */
const longestWaitInOutageMs = 1_000;

interface Leader {
  server: string;
  partition: number;
}

interface Throttling {
  /** The broker has muted the connection on which this partition's attempt was sent. */
  mute(leader: Leader, connection: Connection, throttleMs: number): void;
  isMuted(connection: Connection): boolean;
  /**
   * Returns the result of the next attempt if it has to wait. After a failure that is HELD_BACK, because a
   * throttle does not end an outage. A new leader or a closed connection ends the waiting, so that a dead
   * broker is noticed.
   */
  holdBack(leader: Leader, isFailing: boolean): Attempt | undefined;
}

export function trackThrottling(): Throttling {
  const mutedUntilMs = new WeakMap<Connection, number>();
  const latest = new Map<number, { server: string; connection: Connection; sinceMs: number }>();
  const isMuted = (connection: Connection) => performance.now() < (mutedUntilMs.get(connection) ?? 0);
  return {
    mute({ server, partition }, connection, throttleMs) {
      if (throttleMs <= 0) return;
      const sinceMs = performance.now();
      mutedUntilMs.set(connection, sinceMs + throttleMs);
      latest.set(partition, { server, connection, sinceMs });
    },
    isMuted,
    holdBack({ server, partition }, isFailing) {
      const last = latest.get(partition);
      if (last?.server !== server || !isOpen(last.connection) || !isMuted(last.connection)) return undefined;
      if (!isFailing) return throttled;
      const isDue = performance.now() - last.sinceMs >= longestWaitInOutageMs;
      return isDue ? undefined : { outcome: 'fail', error: { name: 'HELD_BACK' } };
    },
  };
}
