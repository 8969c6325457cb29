/** What all observers of a watch share. */

import { shortenList } from '../../../base/text/words.ts';
import type { BrokerConnections } from '../../../kafka/requests/broker-connections.ts';
import type { Observation } from '../../../kafka/workloads/observers/observation.ts';
import type { ClusterState, Partition } from '../../../model/cluster/partitions.ts';
import type { Waiver } from '../allowed.ts';
import type { Finding } from './finding.ts';

export interface Scene extends Observation {
  /** Whether `--allow` covers this topic or group. */
  isAllowed(name: string): boolean;
  isWaived(word: Waiver): boolean;
  /** Records evidence for or against one statement of the verdict. */
  report(finding: Finding): void;
}

export interface ConnectedScene extends Scene {
  connections: BrokerConnections;
}

export interface SeenPartition extends Partition {
  /** When its leader last changed, in ns since the run began. */
  movedNs: number;
  /** Since when brokers report an older leader epoch than this one. */
  olderSinceNs?: number;
}

export interface Snapshot extends ClusterState {
  /** When the metadata was requested, in ns since the run began. */
  askedNs: number;
  partitions: ReadonlyMap<string, SeenPartition>;
}

/** In ns since the run began. */
export interface ChangeTimes {
  beganNs: number;
  endedNs: number;
}

export const listTopics = ({ partitions }: Snapshot): string[] => [
  ...new Set(partitions.values().map(({ topic }) => topic)),
];

/**
 * Kafka Streams deletes their records itself, as soon as it has processed them. A foreign-key join has two of
 * them.
 */
export const isRepartitionTopic = (topic: string): boolean =>
  /-(repartition|subscription-(registration|response)(-\d+)?-topic)$/i.test(topic);

/** "a, b, c and 12 more". */
export const listNames = (names: Iterable<string>): string => shortenList([...names].join(', '), 3);
