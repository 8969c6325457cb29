/**
 * How long it takes to notice a failed broker. Predictions, estimates and advice all use these rules.
 *
 * KRaft: the controller fences a broker after the session timeout, and checks every eighth of it
 * (BrokerHeartbeatManager, ReplicationControlManager of Kafka 3.9 and 4.x). ZooKeeper: the session expires
 * after its timeout, rounded up to the next tick (SessionTrackerImpl).
 */
import type { Mode } from './mode.ts';

/** How long the experiment `broker-pauses` pauses a broker without `--longest-pause`. */
export const defaultPauseMs = 2_000;

export const defaultBrokerHeartbeatMs = 2_000;

export const getDetectionMs = (mode: Mode, sessionMs: number, tickMs: number): number =>
  sessionMs + (mode === 'zk' ? tickMs : sessionMs / 8);

/**
 * The longest pause that a session survives, if the pause begins just before a heartbeat.
 * @param heartbeatMs is missing for ZooKeeper, which gets one after each third of the session
 */
export const getSurvivedPauseMs = (sessionMs: number, heartbeatMs?: number): number =>
  heartbeatMs === undefined ? (sessionMs * 2) / 3 : Math.max(0, sessionMs - heartbeatMs);

/** The reverse of `getSurvivedPauseMs`. A session must also survive one lost heartbeat. */
export const getLeastSessionMs = (pauseMs: number, heartbeatMs?: number): number =>
  heartbeatMs === undefined ? 1.5 * pauseMs : Math.max(pauseMs, heartbeatMs) + heartbeatMs;

/** A client that times out before the failover is sent back to the same broker, and waits again. */
export function getSilenceMs(failoverMs: number, requestTimeoutMs: number): number {
  const timeoutMs = Math.max(1, requestTimeoutMs);
  return Math.ceil(failoverMs / timeoutMs) * timeoutMs;
}
