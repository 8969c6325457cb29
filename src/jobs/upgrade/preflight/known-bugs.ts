/** The bugs of brokers and controllers that Kafka's upgrade notes name, or that rehearsals have found. */

import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import { listMechanisms } from '../../../kafka/setup/broker-security.ts';
import { reachesVersion } from '../../../model/cluster/mode.ts';
import { tieredStorageKey } from '../../../model/cluster/tiered-storage.ts';
import type { Properties } from '../model/edit.ts';
import { splitList, type Upgrade } from './finding.ts';

interface Situation {
  settings: Properties;
  /** Missing without `--topics`. */
  topics: readonly TopicSpec[] | undefined;
  upgrade: Upgrade;
  /** The migration to KRaft runs on the version with the bug. */
  isMigration: boolean;
}

export interface KnownBug {
  id: string;
  /** The affected versions. */
  versions: RegExp;
  /** The oldest version with the fix. Missing if no release has it yet. */
  fixedIn?: string;
  /** It does not hold up an upgrade. */
  isMinor?: true;
  /** Missing if the files cannot rule the bug out. */
  appliesTo?(situation: Situation): boolean;
  /** Begins with "if" where it depends on something that the files do not show. */
  effect: string;
  /** For a release of which no patch has the fix. Without one, the remedy is a later release. */
  workaround?: string;
}

const verifiesTransactions = ({ settings }: Situation): boolean =>
  settings['transaction.partition.verification.enable']?.toLowerCase() !== 'false';

export const knownBugs: readonly KnownBug[] = [
  {
    id: 'KAFKA-15353',
    versions: /^3\.5\.[01]$/,
    fixedIn: '3.5.2',
    appliesTo: ({ upgrade }) => reachesVersion(upgrade, '3.5'),
    effect: 'during the rolling upgrade, a partition can get an empty ISR and become unavailable',
  },
  {
    id: 'KAFKA-15653',
    versions: /^3\.6\.0$/,
    fixedIn: '3.6.1',
    appliesTo: verifiesTransactions,
    effect: 'if transactional producers use compression, brokers can reject their records as invalid',
  },
  {
    id: 'KAFKA-16692',
    versions: /^3\.(6\.[0-2]|7\.0)$/,
    fixedIn: '3.7.1',
    appliesTo: (situation) => reachesVersion(situation.upgrade, '3.6') && verifiesTransactions(situation),
    effect:
      'if you use transactions, writes can fail during the rolling upgrade, because old brokers reject the verification requests of new brokers',
  },
  {
    id: 'KAFKA-16583',
    versions: /^3\.7\.0$/,
    fixedIn: '3.7.1',
    appliesTo: ({ upgrade }) => reachesVersion(upgrade, '3.7') && upgrade.mode.startsWith('kraft'),
    effect:
      'if a partition was reassigned with the old metadata version, upgraded nodes can fail with an UnwritableMetadataException',
  },
  {
    id: 'KAFKA-17584',
    versions: /^3\.([3-6]\.\d+|7\.[01]|8\.0)$/,
    fixedIn: '3.7.2',
    appliesTo: ({
      settings: {
        'log.retention.ms': ms,
        'log.retention.hours': hours = 168,
        'log.retention.minutes': minutes = Number(hours) * 60,
      },
    }) => ms === undefined && Number(minutes) !== 168 * 60,
    effect:
      "if you change a broker setting such as message.max.bytes dynamically, the brokers' retention falls back to 7 days, because you do not set log.retention.ms",
  },
  {
    id: 'KAFKA-18281',
    versions: /^3\.9\.0$/,
    fixedIn: '3.9.1',
    // The brokers' file does not show the listeners of separate controllers.
    appliesTo: ({ settings: { listeners }, upgrade: { mode } }) =>
      mode === 'kraft' || (mode === 'kraft-combined' && (listeners?.includes('0.0.0.0') ?? true)),
    effect: 'if a controller listens on 0.0.0.0 and advertises no other address, it does not start',
  },
  {
    id: 'KAFKA-19480',
    versions: /^3\.9\.[01]$/,
    fixedIn: '3.9.2',
    appliesTo: ({ settings, isMigration }) =>
      isMigration && settings['zookeeper.set.acl']?.toLowerCase() === 'true',
    effect: 'if zookeeper-security-migration.sh has created an empty /migration znode, the migration hangs',
  },
  {
    id: 'KAFKA-19444',
    versions: /^4\.0\.0$/,
    fixedIn: '4.0.1',
    appliesTo: ({ settings }) => listMechanisms(settings).includes('GSSAPI'),
    effect: 'if clients use librdkafka older than 2.11, they cannot log in with Kerberos',
  },
  {
    id: 'KAFKA-19571',
    // Kafka 3 has it too, but no patch with the fix.
    versions: /^4\.[01]\.[01]$/,
    fixedIn: '4.0.2',
    appliesTo: ({ settings }) => splitList(settings['log.dirs']).length > 1,
    effect: 'if you move a replica between the log directories of a broker, a directory can go offline',
  },
  {
    id: 'KAFKA-19760',
    versions: /^4\.(0\.[01]|1\.0)$/,
    fixedIn: '4.0.2',
    appliesTo: ({ settings }) => Number(settings['offsets.topic.compression.codec']) > 0,
    effect: 'with your offsets.topic.compression.codec, the group coordinator can fail to write its records',
  },
  {
    id: 'KAFKA-20322',
    versions: /^4\.2\.0$/,
    fixedIn: '4.2.1',
    appliesTo: ({ upgrade }) => reachesVersion(upgrade, '4.2'),
    effect:
      'if you use transactions, they can stall during the rolling upgrade, because old brokers do not understand the transaction markers of new coordinators',
  },
  {
    id: 'KAFKA-20505',
    versions: /^4\.2\.0$/,
    fixedIn: '4.2.1',
    effect: 'if you use share groups, a broker can deadlock',
  },
  {
    id: 'KAFKA-20254',
    versions: /^4\.2\.0$/,
    fixedIn: '4.2.1',
    effect: 'if you use Kafka Streams, it is not safe to convert its classic groups to streams groups',
  },
  {
    id: 'KAFKA-20746',
    versions: /^4\.([01]\.\d+|[23]\.[01])$/,
    fixedIn: '4.2.2',
    isMinor: true,
    appliesTo: ({ settings }) => Boolean(settings['client.quota.callback.class']),
    effect: 'while a broker is fenced, your client.quota.callback.class gets no updates of the metadata',
  },
  {
    id: 'KAFKA-20845',
    // Kafka 4.0.2 and 4.1 have it too, but no patch with the fix.
    versions: /^4\.[23]\.[01]$/,
    fixedIn: '4.2.2',
    isMinor: true,
    effect: 'if a very large group returns to the classic protocol, its state can become invalid',
  },
  {
    id: 'KAFKA-20732',
    versions: /^(3\.[6-9]\.\d+|4\.([0-2]\.[0-2]|3\.[01]))$/,
    fixedIn: '4.3.2',
    appliesTo: limitsTieredSize,
    effect:
      'if a topic with tiered storage has a retention.bytes, a change of its leader can delete records that are within the retention',
    workaround:
      'until you run Kafka 4.3.2 or newer, limit those topics with local.retention.bytes and retention.ms, and then set their retention.bytes=-1',
  },
  {
    id: 'KAFKA-20734',
    versions: /^4\.(3\.[0-2]|4\.0)$/,
    isMinor: true,
    effect: 'if a transaction ends while one of its partitions has no leader, it hangs in that partition',
    workaround: 'after a partition was offline, run "kafka-transactions.sh find-hanging"',
  },
];

function limitsTieredSize({ settings, topics }: Situation): boolean {
  if (topics === undefined) return settings[tieredStorageKey]?.toLowerCase() === 'true';
  return topics.some(
    ({ config }) =>
      config['remote.storage.enable'] === 'true' &&
      Number(config['retention.bytes'] ?? settings['log.retention.bytes']) >= 0,
  );
}
