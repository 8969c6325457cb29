/**
 * Kafka's own Java client, as its verifiable tools use it: in the version of the cluster and in the newest
 * one.
 */

import { unlessAborted } from '../../base/promises.ts';
import { withAbilities } from '../../model/cluster/cluster.ts';
import { java as described } from '../../model/cluster/libraries/java.ts';
import { compareVersions, newestKafkaVersion } from '../../model/cluster/mode.ts';
import { type JavaWorkload, javaValuePrefixes } from '../requests/payload.ts';
import { javaOperations } from './java-operations.ts';
import {
  explainJavaOverride,
  findGroupProtocol,
  followLoggedConfig,
  type GroupProtocol,
  listDifferences,
} from './java-settings.ts';
import type {
  ClientLibrary,
  ClientRole,
  GroupReports,
  Reading,
  ReadOptions,
  Running,
  WriteOptions,
} from './library.ts';
import { omitOverridden } from './library-settings.ts';
import { findPartitionCycle, parseClientLine } from './verifiable-lines.ts';

const common = described.settings.producer;

interface JavaLibrary extends ClientLibrary {
  javaVersion: NonNullable<ClientLibrary['javaVersion']>;
}
const ofBothVersions = {
  timeoutInLog: /due to request timeout/,
  software: described.software!,
  explainOverride: explainJavaOverride,
};
const inClusterVersion = { ...ofBothVersions, javaVersion: (ofCluster: string) => ofCluster };
const inNewestVersion = { ...ofBothVersions, javaVersion: () => newestKafkaVersion };

export const java: JavaLibrary = {
  name: 'java',
  summary: "Kafka's Java client, in the same version as the cluster",
  ...inClusterVersion,
  settings: described.settings,
  write: (options) => writeWith('java', options, java),
  read: (options) => readInGroup(options, java),
};

const java4: JavaLibrary = {
  name: 'java4',
  summary: `Kafka's newest Java client (${newestKafkaVersion})`,
  ...inNewestVersion,
  settings: java.settings,
  write: (options) => writeWith('java4', options, java4),
  read: (options) => readInGroup(options, java4),
};

const newGroups: JavaLibrary = {
  name: 'java-kip848',
  summary: "the Java consumer with Kafka 4's new group protocol (KIP-848)",
  ...inClusterVersion,
  settings: { producer: {}, consumer: common },
  explainOverride: (name, settings) => explainJavaOverride(name, settings, 'consumer'),
  since: '4.0',
  read: (options) => readInGroup(options, newGroups, 'consumer'),
};

const shareGroups: JavaLibrary = {
  name: 'java-share',
  summary: 'the Java consumer in a share group (KIP-932)',
  ...inClusterVersion,
  settings: { producer: {}, consumer: common },
  explainOverride: (name, settings) => explainJavaOverride(name, settings, 'share'),
  since: '4.2',
  sharesRecords: true,
  read: readInShareGroup,
};

export const javaLibraries = [java, java4, newGroups, shareGroups];

const gracePeriodMs = 2_000;
const tools = 'org.apache.kafka.tools';

/** Kafka 4.2 has renamed the option for the file with the settings. */
const nameConfigOption = (kafkaVersion: string, role: ClientRole): string =>
  compareVersions(kafkaVersion, '4.2') >= 0 ? '--command-config' : `--${role}.config`;

async function writeWith(
  name: JavaWorkload,
  { cluster, clock, record, ...options }: WriteOptions,
  library: JavaLibrary,
): Promise<Running> {
  const { access, clientId, topic, partitions, intervalMs, acks, idempotent, log } = options;
  const settings = {
    ...(idempotent !== undefined && { 'enable.idempotence': String(idempotent) }),
    ...omitOverridden(library, options.settings),
  };
  const logged = followLoggedConfig();
  const { javaClients } = withAbilities(cluster, 'javaClients');
  const kafkaVersion = library.javaVersion(cluster.kafkaVersion);
  const perSecond = Math.max(1, Math.round((1_000 * partitions.length) / intervalMs));
  const cycle = findPartitionCycle(partitions.length);
  const operations = javaOperations(clock, { name, perSecond, cycle, record });
  const producer = await javaClients.start({
    name: `${name}-producer`,
    kafkaVersion,
    mainClass: `${tools}.VerifiableProducer`,
    access,
    args: [
      ...['--topic', topic, '--acks', String(acks), '--throughput', String(perSecond)],
      ...['--value-prefix', String(javaValuePrefixes[name]), '--repeating-keys', String(cycle.length)],
      nameConfigOption(kafkaVersion, 'producer'),
      javaClients.propertiesPath,
    ],
    settings: {
      'client.id': clientId,
      // VerifiableProducer disables retries by default. The producers of applications have Java's default
      // instead.
      retries: String(2 ** 31 - 1),
      ...settings,
    },
    onLine(line) {
      logged.read(line);
      const parsed = parseClientLine(line);
      if (parsed === undefined) log(line);
      else operations.handle(parsed);
    },
  });
  for (const each of listDifferences('producer', { acks: String(acks), ...settings }, logged))
    options.onDifference?.(each);
  return {
    async stop() {
      await producer.stop(gracePeriodMs);
      operations.giveUp();
    },
  };
}

/** Of the Java consumer. VerifiableConsumer has another default. */
const sessionTimeoutMs = '45000';

async function readInGroup(
  options: ReadOptions,
  library: JavaLibrary,
  protocol: GroupProtocol = findGroupProtocol(options.settings),
): Promise<Reading> {
  const { groupId, readUncommitted } = options;
  const settings = omitOverridden(library, options.settings);
  const assignors = settings['partition.assignment.strategy'];
  const session = ['--session-timeout', settings['session.timeout.ms'] ?? sessionTimeoutMs];
  return await readWith(options, library, {
    tool: 'VerifiableConsumer',
    // The tool overwrites these settings of the file with its options, or with their defaults.
    args: [
      ...['--group-id', groupId, '--reset-policy', 'earliest'],
      // Without this option, it calls commitSync after each poll.
      ...(settings['enable.auto.commit']?.toLowerCase() === 'false' ? [] : ['--enable-autocommit']),
      ...(assignors === undefined ? [] : ['--assignment-strategy', assignors]),
      // Older versions only have the classic protocol, and no option for it.
      ...(protocol === 'classic' ? session : ['--group-protocol', protocol]),
    ],
    settings: { 'isolation.level': readUncommitted ? 'read_uncommitted' : 'read_committed' },
    reports: options,
  });
}

async function readInShareGroup(options: ReadOptions): Promise<Reading> {
  const addPosition = trackPositions(options.onPosition);
  return await readWith(options, shareGroups, {
    tool: 'VerifiableShareConsumer',
    args: ['--group-id', options.groupId, '--offset-reset-strategy', 'earliest'],
    settings: {},
    reports: {
      ...options,
      onDelivery(delivery) {
        options.onDelivery(delivery);
        addPosition(delivery.partition, delivery.offset);
      },
      onPosition() {},
    },
  });
}

/** A share group delivers records in any order: its position is below the first record that is missing. */
function trackPositions(onPosition: GroupReports['onPosition']) {
  const partitions = new Map<number, { next: number; ahead: Set<number> }>();
  return (partition: number, offset: number): void => {
    const known = partitions.getOrInsertComputed(partition, () => ({ next: 0, ahead: new Set() }));
    if (offset >= known.next) known.ahead.add(offset);
    while (known.ahead.delete(known.next)) known.next++;
    onPosition(partition, known.next);
  };
}

/** If closing the consumer fails too, the tool ends with an exception instead of its usual last line. */
const lastLine = /"name":"shutdown_complete"|Exception in thread "main"/;

async function readWith(
  { cluster, access, clientId, topic, settings, log, signal, onDifference }: ReadOptions,
  library: JavaLibrary,
  consumer: {
    tool: string;
    args: readonly string[];
    settings: Record<string, string>;
    reports: GroupReports;
  },
): Promise<Reading> {
  const { javaClients } = withAbilities(cluster, 'javaClients');
  const kafkaVersion = library.javaVersion(cluster.kafkaVersion);
  const { onDelivery, onPosition, onGroup } = consumer.reports;
  const isReading = Promise.withResolvers<void>();
  const wanted = omitOverridden(library, settings);
  const logged = followLoggedConfig();
  let hasExited = false;
  const program = await javaClients.start({
    name: `${library.name}-consumer`,
    kafkaVersion,
    mainClass: `${tools}.${consumer.tool}`,
    access,
    args: [
      ...['--topic', topic, '--verbose', ...consumer.args],
      nameConfigOption(kafkaVersion, 'consumer'),
      javaClients.propertiesPath,
    ],
    settings: { 'client.id': clientId, ...consumer.settings, ...wanted },
    onLine(line) {
      logged.read(line);
      const parsed = parseClientLine(line);
      hasExited ||= lastLine.test(line);
      if (parsed === undefined) log(line);
      else if (parsed.name === 'group') onGroup(parsed.change);
      else if (parsed.name === 'delivered') {
        isReading.resolve();
        const { partition, offset } = parsed.delivery;
        onDelivery(parsed.delivery);
        onPosition(partition, offset + 1);
      }
    },
  });
  try {
    await unlessAborted(isReading.promise, signal);
  } catch (error) {
    await program.stop(0);
    throw error;
  }
  for (const each of listDifferences('consumer', wanted, logged)) onDifference?.(each);
  return {
    hasExited: () => hasExited,
    close: () => program.stop(gracePeriodMs),
    kill: () => program.stop(0),
  };
}
