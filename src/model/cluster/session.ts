/** The session of a broker, whose end starts a failover, as the settings of a cluster define it. */
import { defaultBrokerHeartbeatMs, getDetectionMs, getSurvivedPauseMs } from './failover.ts';

export const sessionKeys = {
  zooKeeper: 'zookeeper.session.timeout.ms',
  tick: 'tickTime',
  kraft: 'broker.session.timeout.ms',
  heartbeat: 'broker.heartbeat.interval.ms',
} as const;

/** From ZooKeeper's sample configuration, which the test clusters use. */
export const defaultTickMs = 2_000;

export type Values = Readonly<Record<string, string | null>>;

export interface Session {
  timeoutMs: number;
  /** Missing with ZooKeeper. */
  heartbeatMs?: number;
  /** The longest time from a crash to the start of the failover. */
  detectionMs: number;
  /** The longest pause that never starts a failover. */
  pauseMs: number;
}

export const createKRaftSession = (timeoutMs: number, heartbeatMs: number): Session => ({
  timeoutMs,
  heartbeatMs,
  detectionMs: getDetectionMs('kraft', timeoutMs, 0),
  pauseMs: getSurvivedPauseMs(timeoutMs, heartbeatMs),
});

const createZooKeeperSession = (timeoutMs: number, tickMs: number): Session => ({
  timeoutMs,
  detectionMs: getDetectionMs('zk', timeoutMs, tickMs),
  pauseMs: getSurvivedPauseMs(timeoutMs),
});

const ifKnown = (session: Session): Session | undefined =>
  Number.isFinite(session.detectionMs + session.pauseMs) ? session : undefined;

/** @param inEffect as the running nodes reported them; undefined is returned if a value is missing */
export function findSession(inEffect: Values, hasZooKeeper: boolean): Session | undefined {
  const read = (key: string): number => Number(inEffect[key] ?? Number.NaN);
  return ifKnown(
    hasZooKeeper
      ? createZooKeeperSession(read(sessionKeys.zooKeeper), read(sessionKeys.tick))
      : createKRaftSession(read(sessionKeys.kraft), read(sessionKeys.heartbeat)),
  );
}

/** The same for the settings of a file. By default, ZooKeeper grants a timeout of 2 to 20 ticks. */
export function predictSession(written: Values, hasZooKeeper: boolean): Session | undefined {
  const requestedMs = Number(written[sessionKeys.zooKeeper] ?? 18_000);
  const grantedMs = Math.min(Math.max(requestedMs, 2 * defaultTickMs), 20 * defaultTickMs);
  const heartbeatMs = Number(written[sessionKeys.heartbeat] ?? defaultBrokerHeartbeatMs);
  return ifKnown(
    hasZooKeeper
      ? createZooKeeperSession(grantedMs, defaultTickMs)
      : createKRaftSession(Number(written[sessionKeys.kraft] ?? 9_000), heartbeatMs),
  );
}
