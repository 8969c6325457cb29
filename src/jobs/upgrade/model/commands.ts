/**
 * Every command that reports and docs give for production, except for those of the runbook. Words in
 * capitals are placeholders.
 * test/live/upgrades/commands.test.ts runs each one.
 */
import type { StandingMode } from '../../../model/cluster/mode.ts';

export interface Command {
  /** As an operator types it. */
  text: string;
  /** Default: every mode that has the tool. */
  modes?: readonly StandingMode[];
  /** Default: both. */
  quorum?: 'dynamic';
}

const topics = 'kafka-topics.sh --bootstrap-server HOST:9092 --describe';
const configs = 'kafka-configs.sh --bootstrap-server HOST:9092';
const quorum = 'kafka-metadata-quorum.sh --bootstrap-server HOST:9092';
const reassign =
  'kafka-reassign-partitions.sh --bootstrap-server HOST:9092 --reassignment-json-file replicas.json';
/** An id from ZooKeeper can begin with a dash. */
const format = 'kafka-storage.sh format --cluster-id=CLUSTER --config server.properties';
const kraft = ['kraft'] as const;
const zk = ['zk'] as const;
const dynamic = { modes: kraft, quorum: 'dynamic' } as const;

export const commands = {
  describeTopics: { text: topics },
  listUnderReplicated: { text: `${topics} --under-replicated-partitions` },
  // Kafka 3.3 refuses both options in one command.
  listUnderMinIsr: { text: `${topics} --under-min-isr-partitions` },
  listAtMinIsr: { text: `${topics} --at-min-isr-partitions` },
  listUnavailable: { text: `${topics} --unavailable-partitions` },
  describeTopicSettings: { text: `${configs} --describe --entity-type topics` },
  describeBrokerSettings: { text: `${configs} --describe --all --entity-type brokers` },
  setMinIsr: {
    text: `${configs} --alter --entity-type brokers --entity-default --add-config min.insync.replicas=N`,
  },
  showJava: { text: 'java -version' },

  describeFeatures: { text: 'kafka-features.sh --bootstrap-server HOST:9092 describe', modes: kraft },
  upgradeFeatures: {
    text: 'kafka-features.sh --bootstrap-server HOST:9092 upgrade --feature NAME=LEVEL',
    modes: kraft,
  },

  describeQuorum: { text: `${quorum} describe --status`, modes: kraft },
  describeVoters: { text: `${quorum} describe --replication`, modes: kraft },
  removeVoter: {
    text: `${quorum} remove-controller --controller-id ID --controller-directory-id DIRECTORY`,
    ...dynamic,
  },
  addVoter: {
    // A new controller reaches the other controllers, but perhaps no broker.
    text: 'kafka-metadata-quorum.sh --bootstrap-controller CONTROLLER:9093 --command-config server.properties add-controller',
    ...dynamic,
  },
  format: { text: format, modes: kraft },
  formatNewVoter: { text: `${format} --no-initial-controllers`, ...dynamic },
  startKafka: { text: 'kafka-server-start.sh server.properties' },

  moveReplicas: { text: `${reassign} --execute` },
  verifyReplicas: { text: `${reassign} --verify` },
  unregisterBroker: {
    text: 'kafka-cluster.sh unregister --bootstrap-server HOST:9092 --id ID',
    modes: kraft,
  },

  startZooKeeper: { text: 'zookeeper-server-start.sh zookeeper.properties', modes: zk },
} satisfies Record<string, Command>;

/** Without a login, a tool only times out on a cluster with TLS or SASL. */
export function formatWithLogin({ text }: Command, address = 'HOST:9092', file = 'admin.properties'): string {
  const option = text.startsWith('kafka-cluster.sh') ? '--config' : '--command-config';
  return text.replace('HOST:9092', () => `${address} ${option} ${file}`);
}

/** Replaces placeholders: `{ 'HOST:9092': 'broker-1:9092' }`. */
export function fillIn({ text }: Command, values: Readonly<Record<string, string>>): string {
  const names = Object.keys(values);
  // In one pass, because a value can contain the name of another placeholder.
  return names.length === 0
    ? text
    : text.replaceAll(new RegExp(names.join('|'), 'g'), (name) => values[name]!);
}
