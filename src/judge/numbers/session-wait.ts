import { defaultBrokerHeartbeatMs, getSurvivedPauseMs } from '../../model/cluster/failover.ts';
import type { MeasuredRun } from '../formats/run-json.ts';

interface SessionWait {
  timeoutMs: number;
  /** The session counts from the last heartbeat, so this much of it is left when the broker dies. */
  leastMs: number;
}

/** How long Kafka has to wait for the session of a dead broker; undefined if the run predicts no wait. */
export function findSessionWait({ predicted, mode, cluster }: MeasuredRun): SessionWait | undefined {
  if (predicted?.setting === undefined) return undefined;
  const timeoutMs = Number(predicted.setting.split('=')[1]);
  const written = Object.values(cluster.effectiveConfig)[0]?.['broker.heartbeat.interval.ms'];
  const heartbeatMs = mode === 'zk' ? undefined : Number(written ?? defaultBrokerHeartbeatMs);
  return { timeoutMs, leastMs: getSurvivedPauseMs(timeoutMs, heartbeatMs) };
}
