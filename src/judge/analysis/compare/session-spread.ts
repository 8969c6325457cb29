/**
 * A broker's session counts from its last heartbeat, so the same timeout ends one outage earlier than the
 * next: with ZooKeeper, by up to a third. A repetition cannot show that the earlier runs were lucky, but the
 * prediction that each run stores can.
 */
import type { Run } from '../../formats/run-json.ts';
import type { Metric } from '../../numbers/metrics.ts';
import { getValueWithoutStart } from '../../numbers/outage-parts.ts';
import { findSessionWait } from '../../numbers/session-wait.ts';
import type { Sides } from './natural-spread.ts';

/** The write outages that one session timeout can cause. */
interface Spread {
  timeoutMs: number;
  fromMs: number;
  toMs: number;
}

/** How much a client's own delay after the failover varies, by the timing of its retries. */
const retryMs = 1_000;

/** @returns undefined unless all runs have a prediction from the same timeout */
function findSpread(runs: readonly Run[]): Spread | undefined {
  const settings = new Set(runs.map(({ predicted }) => predicted?.setting));
  // A baseline keeps the configuration of its newest runs only.
  const wait = settings.size === 1 ? findSessionWait(runs.at(-1)!) : undefined;
  if (wait === undefined) return undefined;
  return {
    timeoutMs: wait.timeoutMs,
    fromMs: wait.leastMs,
    toMs: Math.max(...runs.map(({ predicted }) => predicted!.atMostMs)),
  };
}

const getFailoverMs = (run: Run): number => getValueWithoutStart(run, 'produce.longestMs') ?? 0;

/**
 * @returns the longest outage that the unchanged session timeout explains in `head`, in ms; 0 if the timeout
 *   has changed or is unknown, or if this outage did not wait for the session in `base`
 */
export function getSessionLimitMs({ measure }: Metric, { base, head }: Sides): number {
  const [before, now] = [findSpread(base), findSpread(head)];
  if (before === undefined || before.timeoutMs !== now?.timeoutMs) return 0;
  const { fromMs, toMs } = before;
  const waiting = base.filter((run) => (getValueWithoutStart(run, measure) ?? 0) >= fromMs);
  if (waiting.length === 0) return 0;
  // The prediction leaves out further waits, such as for a new controller. They shift the whole spread.
  const shortestMs = Math.min(...waiting.map(getFailoverMs));
  const limitMs = shortestMs > toMs ? shortestMs + toMs - fromMs : toMs;
  if (measure === 'produce.longestMs') return limitMs;
  // A late failover is no excuse for a client that has become slower than Kafka.
  const delayMs = Math.max(
    0,
    Math.min(...waiting.map((run) => getValueWithoutStart(run, measure)! - getFailoverMs(run))),
  );
  return Math.min(limitMs, Math.max(...head.map(getFailoverMs))) + delayMs + retryMs;
}

/** The longest write outage that a session timeout allowed before it was raised, and allows now. */
export interface RaisedSession {
  beforeMs: number;
  nowMs: number;
}

/** @returns undefined unless the timeout was raised, and the writes of both sides waited for the session */
export function findRaisedSession({ measure }: Metric, { base, head }: Sides): RaisedSession | undefined {
  const [before, now] = [findSpread(base), findSpread(head)];
  if (measure !== 'produce.longestMs' || before === undefined || now === undefined) return undefined;
  const hasWaited = [...base, ...head].every((run) => getFailoverMs(run) >= before.fromMs);
  return hasWaited && now.timeoutMs > before.timeoutMs
    ? { beforeMs: before.toMs, nowMs: now.toMs }
    : undefined;
}
