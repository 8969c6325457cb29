/**
 * How the settings of a cluster depend on its timeouts, and on its version. The advice is tested against
 * the configuration classes of Kafka in test/live/real-world/accepted-advice.test.ts.
 */
import { UsageError } from '../../base/errors.ts';
import { compareVersions } from '../../model/cluster/mode.ts';
import { estimateGrantedSessionMs, type TimeoutId, type Values } from './estimates.ts';
import { findNewGroupProtocol } from './group-protocol.ts';
import { type FindSetting, getTickMs, type Situation, setting } from './situation.ts';
import type { Constraint } from './timeouts.ts';

/** The settings between which the cluster accepts a timeout. */
interface Range {
  timeout: TimeoutId;
  min?: FindSetting;
  max: FindSetting;
  /** What happens to a value outside of the range. */
  refusal: string;
}

function listRanges(situation: Situation): Range[] {
  const tickMs = getTickMs(situation);
  const ofZooKeeper: Range = {
    timeout: 'brokerSession',
    min: setting('zookeeper', 'minSessionTimeout', 2 * tickMs),
    max: setting('zookeeper', 'maxSessionTimeout', 20 * tickMs),
    refusal: 'ZooKeeper does not grant the new session timeout.',
  };
  const ofTransactions: Range = {
    timeout: 'transaction',
    max: setting('broker', 'transaction.max.timeout.ms', 900_000),
    refusal: 'brokers refuse producers with the new transaction timeout.',
  };
  return [...(situation.mode === 'zk' ? [ofZooKeeper] : []), ...listGroupRanges(situation), ofTransactions];
}

function listGroupRanges(situation: Situation): Range[] {
  const protocol = findNewGroupProtocol(situation);
  if (protocol === undefined)
    return [
      {
        timeout: 'groupSession',
        min: setting('broker', 'group.min.session.timeout.ms', 6_000),
        max: setting('broker', 'group.max.session.timeout.ms', 1_800_000),
        refusal: 'brokers refuse consumers with the new session timeout.',
      },
    ];
  const createRange = (timeout: TimeoutId, key: string, minMs: number, maxMs: number): Range => ({
    timeout,
    min: setting('broker', `group.${protocol}.min.${key}`, minMs),
    max: setting('broker', `group.${protocol}.max.${key}`, maxMs),
    refusal: `brokers do not start with the new group.${protocol}.${key}.`,
  });
  return [
    createRange('groupSession', 'session.timeout.ms', 45_000, 60_000),
    createRange('groupHeartbeat', 'heartbeat.interval.ms', 5_000, 15_000),
  ];
}

/** The settings of the cluster that must follow these values. */
export function constrainCluster(values: Values, situation: Situation): Constraint[] {
  const granted = { ...values, brokerSession: estimateGrantedSessionMs(values, situation) };
  const limits = listRanges(situation).flatMap(({ timeout, min, max, refusal }): Constraint[] => {
    const effect = { gain: `Without it, ${refusal}`, cost: 'the change affects the whole cluster.' };
    const upper = { find: max, atLeast: granted[timeout], ...effect };
    // Without a consumer, there is no session timeout.
    return min && values[timeout] > 0 ? [{ find: min, atMost: values[timeout], ...effect }, upper] : [upper];
  });
  const ofBrokers: Constraint = {
    find: setting('broker', 'broker.session.timeout.ms', 9_000),
    atMost: values.brokerSession,
    gain: 'Older brokers derive the timeout of their heartbeats from it, so it must match the controllers.',
    cost: 'heartbeats to a slow controller are retried sooner.',
  };
  // Some patch releases of 3.9 to 4.1 ignore it too, but brokers do not report their patch version.
  const isReadByBrokers = situation.mode === 'kraft' && mayBeBefore('4.2', situation);
  return isReadByBrokers ? [ofBrokers, ...limits] : limits;
}

/** The highest value that the cluster accepts, if the team cannot change that limit. */
export function findFixedMaximumMs(id: TimeoutId, situation: Situation): number {
  const range = situation.isManaged ? listRanges(situation).find(({ timeout }) => timeout === id) : undefined;
  return range?.max(situation).current ?? Infinity;
}

const mayBeBefore = (release: string, { kafkaVersion }: Situation): boolean =>
  kafkaVersion === undefined || compareVersions(kafkaVersion, release) < 0;

/** The first releases in which brokers can enable each protocol, at first as a preview. */
const firstReleases = { consumer: '3.7', streams: '4.1' };

/** @throws UsageError if the brokers cannot have the team's group protocol, and so lack its settings */
export function refuseMissingProtocol(situation: Situation): void {
  const { mode, kafkaVersion } = situation;
  const protocol = findNewGroupProtocol(situation);
  if (protocol === undefined) return;
  const isTooOld = kafkaVersion !== undefined && mayBeBefore(firstReleases[protocol], situation);
  if (mode === 'zk' || isTooOld)
    throw new UsageError(
      `${isTooOld ? `Kafka ${kafkaVersion}` : 'ZooKeeper mode'} does not support group.protocol=${protocol}; remove the setting, or specify the --mode and --kafka of the cluster that your consumers use`,
    );
}
