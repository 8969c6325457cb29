/**
 * The keys of `spec.kafka.config` that the operator does not give to the brokers. Only the status of a
 * resource has the version of its operator, but Strimzi 0.48 added Kafka 4.1 and dropped Kafka 3.
 */
import { compareVersions, type StandingMode } from '../../../model/cluster/mode.ts';

interface Cluster {
  version?: string | undefined;
  mode?: StandingMode | undefined;
  operator?: { version?: string | undefined } | undefined;
}

/** The operator manages these settings itself: see KafkaClusterSpec in Strimzi's API reference. */
const forbidden =
  /^(listeners|host\.name|port|inter\.broker\.listener\.name|log\.dir|super\.user|node\.id|process\.roles|metadata\.log\.dir|zookeeper\.(connect$|set\.acl|ssl)|(advertised|broker|listener|sasl|ssl|security|password|authorizer|controller)\.)/;
const exceptions = new Set([
  'controller.socket.timeout.ms',
  ...['controller.quorum.election.backoff.max.ms', 'controller.quorum.election.timeout.ms'],
  ...['controller.quorum.fetch.timeout.ms', 'sasl.server.max.receive.size'],
  ...['ssl.cipher.suites', 'ssl.protocol', 'ssl.enabled.protocols', 'ssl.secure.random.implementation'],
]);
/** Limits of a single listener, which newer operators allow. */
const listenerLimit = /^listener\.name\..*connection/;
const allowedSince048 = ['broker.session.timeout.ms', 'broker.heartbeat.interval.ms'];

/** @returns undefined if it is unknown. Operators before and after 0.48 run Kafka 4.0. */
function hasOldOperator({ version, operator }: Cluster): boolean | undefined {
  if (operator?.version !== undefined) return compareVersions(operator.version, '0.48.0') < 0;
  if (version === undefined) return undefined;
  if (compareVersions(version, '4.0.0') < 0) return true;
  return compareVersions(version, '4.1.0') >= 0 ? false : undefined;
}

export function isIgnoredByStrimzi(name: string, cluster: Cluster): boolean {
  if (allowedSince048.includes(name)) return hasOldOperator(cluster) === true;
  return forbidden.test(name) && !exceptions.has(name) && !listenerLimit.test(name);
}

export const listPossiblyIgnored = (cluster: Cluster | undefined, names: readonly string[]): string[] =>
  cluster !== undefined && hasOldOperator(cluster) !== false
    ? allowedSince048.filter((name) => names.includes(name))
    : [];

/** The timeouts of KRaft that the team may be unable to change. */
export const listFixedTimeouts = (cluster: Cluster | undefined): string[] =>
  cluster?.mode === 'zk' ? [] : listPossiblyIgnored(cluster, allowedSince048);
