import type { Mode } from '../../src/model/cluster/mode.ts';
import type { Settings } from '../../src/model/cluster/settings.ts';

/** Short timeouts, because these tests are about effects, not about times. */
export function soonGivenUp(mode: Mode): Settings {
  const replication = { 'replica.lag.time.max.ms': '3000' };
  if (mode === 'zk') return { broker: { ...replication, 'zookeeper.session.timeout.ms': '6000' } };
  const sessions = { 'broker.session.timeout.ms': '4000', 'broker.heartbeat.interval.ms': '1000' };
  return { broker: { ...replication, ...sessions }, controller: sessions };
}
