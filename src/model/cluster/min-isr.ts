import { compareVersions } from './mode.ts';
export interface Replication {
  replicationFactor: number;
  minIsr: number;
}

/** Such a partition cannot be written to with acks=all while any of its brokers is down. */
export const needsAllReplicas = ({ replicationFactor, minIsr }: Replication): boolean =>
  minIsr >= replicationFactor;

export const describeReplication = ({ replicationFactor, minIsr }: Replication): string =>
  replicationFactor === 1
    ? 'only 1 replica'
    : `min.insync.replicas=${minIsr} with ${replicationFactor} replicas`;

/**
 * Since Kafka 3.7, a partition never needs more replicas in sync than it has, and its high watermark does not
 * advance with fewer than it needs, even for writes with acks=1.
 */
export const hasStrictMinIsr = (kafkaVersion = '3.7'): boolean => compareVersions(kafkaVersion, '3.7') >= 0;

/** The in-sync replicas that a write with acks=all needs. */
export const countNeededReplicas = (
  { replicationFactor, minIsr }: Replication,
  kafkaVersion?: string,
): number => (minIsr > replicationFactor && hasStrictMinIsr(kafkaVersion) ? replicationFactor : minIsr);
