import type { Delay, DelayCause, DelayPart } from '../../model/history/measures/delays/schema.ts';

const phrases: Record<DelayCause, string> = {
  detection: 'waiting for the cluster to declare the broker dead',
  election: 'waiting for a new partition leader',
  cluster: 'waiting for the cluster to become available',
  cut: 'disconnected by the fault',
  dns: 'unable to reach the cluster while DNS was broken for the clients',
  coordinator: 'waiting for a new group coordinator',
  answer: 'waiting for a broker that did not respond',
  retries: 'backing off between retries',
  'idle-fetch': 'waiting for an empty fetch to return before it switched to the new leader',
  metadata: 'sending requests to the old leader because of stale metadata',
  session: 'waiting for the session of a former group member to expire',
  rebalancing: 'waiting for a group rebalance',
  silence: 'not sending any requests to Kafka',
  quota: 'throttled by a quota (producer_byte_rate)',
  unknown: 'unexplained',
};

export function describeDelayPart(
  { cause, setting, value, isLogged }: DelayPart,
  { does }: Pick<Delay, 'does'>,
): string {
  if (setting === null) return phrases[cause];
  if (isLogged)
    return `${phrases[cause]} (${setting}${value === null ? '' : `=${value}`}, according to its log)`;
  return `${phrases[cause]} (${setting}=${value}${does === 'serves' ? ' by default' : ''})`;
}
