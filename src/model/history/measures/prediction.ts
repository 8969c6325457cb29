import { getDetectionMs } from '../../cluster/failover.ts';
import type { Mode } from '../../cluster/mode.ts';

export type EffectiveConfig = Readonly<Record<string, string | null>>;

export interface Prediction {
  atMostMs: number;
  /** The parts of the bound, as text. */
  because: string;
  /** The timeout that decides most of it, as `key=value`. */
  setting: string;
}

/** Time for the election, new metadata, and the client's reconnection: generous for a busy machine. */
const reactionMs = 1_000;

/**
 * The longest write outage with acks=all after one broker dies. Until the cluster removes the broker from the
 * ISR, the other leaders wait for it too.
 * A follower may ask the new leader too early, and asks again after its backoff (AbstractFetcherThread).
 */
export function predictBrokerDeath(
  mode: Mode,
  config: EffectiveConfig,
  probe: { intervalMs: number; zookeeperTickMs: number },
): Prediction {
  const timeoutKey = mode === 'zk' ? 'zookeeper.session.timeout.ms' : 'broker.session.timeout.ms';
  const timeoutMs = Number(config[timeoutKey]);
  const backoffMs = Number(config['replica.fetch.backoff.ms']);
  const slack = mode === 'zk' ? 'one ZooKeeper tick' : 'an eighth of that timeout';
  return {
    atMostMs:
      getDetectionMs(mode, timeoutMs, probe.zookeeperTickMs) + backoffMs + reactionMs + probe.intervalMs,
    setting: `${timeoutKey}=${timeoutMs}`,
    because: [
      `${timeoutKey} ${timeoutMs} ms and ${slack}`,
      `replica.fetch.backoff.ms ${backoffMs} ms`,
      `${reactionMs} ms for the leader election and the metadata refresh`,
      'one probe interval',
    ].join(', '),
  };
}
