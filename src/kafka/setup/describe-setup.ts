/** Tells the user what the test cluster takes from `--broker-config` and `--topics`. */

import { listMaskedSettings } from '../../base/secrets/mask-settings.ts';
import { indent, pluralize } from '../../base/text/words.ts';
import { defaultSizes, getRelease, modeNames } from '../../model/cluster/mode.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import type { TopicSpec } from '../requests/topics.ts';
import { fitBrokerConfig } from './broker-config.ts';
import { findProtocol } from './broker-security.ts';
import type { BrokerConfigFile, SetupFiles } from './read-setup.ts';

/**
 * Says where the test cluster differs from the cluster that the file describes, and which option would close
 * the gap.
 * @param upgradeTo the file may already have the version to which a rehearsal upgrades
 */
export function listDifferences(
  file: BrokerConfigFile | undefined,
  { modes, kafkaVersion, sizes, settings }: WantedCluster,
  upgradeTo?: string,
): string[] {
  if (file === undefined) return [];
  const { version, metadataVersion, mode, brokers = 0, ignored = [] } = file.cluster ?? {};
  const testBrokers = sizes.brokers ?? defaultSizes.brokers;
  const isMigration = modes.includes('zk-to-kraft');
  const startMode = isMigration ? 'zk' : modes[0]!;
  const protocol = findProtocol(file.settings);
  const differences = [
    protocol !== 'PLAINTEXT' &&
      settings.cluster?.security === undefined &&
      `the test cluster does not support the login of your ${protocol} listener, so it runs without TLS and SASL; to test with another login, add --security ${protocol}:SCRAM-SHA-512`,
    version &&
      version !== kafkaVersion &&
      version !== upgradeTo &&
      `your cluster runs Kafka ${version}, but the test cluster starts with ${kafkaVersion}`,
    metadataVersion &&
      getRelease(metadataVersion) !== getRelease(version ?? kafkaVersion) &&
      getRelease(metadataVersion) !== getRelease(kafkaVersion) &&
      settings.cluster?.metadataVersion === undefined &&
      `your cluster has the metadata version ${metadataVersion}, but the test cluster starts with the newest one of its Kafka release; to match it, add --set cluster:metadataVersion=${metadataVersion}`,
    mode !== undefined &&
      mode !== startMode &&
      `your cluster runs in ${modeNames[mode]} mode, but the test cluster starts in ${modeNames[startMode]} mode${isMigration ? '' : `; to match it, add --mode ${mode}`}`,
    brokers > 0 &&
      brokers !== testBrokers &&
      `your cluster has ${pluralize(brokers, 'broker')}, but the test cluster has ${testBrokers}; to change that, use --brokers`,
    file.settings['broker.rack'] &&
      sizes.zones === undefined &&
      'your brokers have racks, but the test cluster has no zones; to change that, use --zones',
    ignored.length > 0 &&
      `ignoring ${ignored.join(', ')}, because Strimzi does not allow ${ignored.length === 1 ? 'this setting' : 'these settings'} in spec.kafka.config`,
  ];
  return differences
    .filter((each) => typeof each === 'string' && each !== '')
    .map((each) => `${file.path}: ${each}`);
}

export const describeUserTopic = ({ name, partitions, replicationFactor, config }: TopicSpec): string =>
  [
    `${name}: ${pluralize(partitions, 'partition')}`,
    pluralize(replicationFactor, 'replica'),
    ...listMaskedSettings(config),
  ].join(', ');

const maxListedTopics = 20;

/** For a dry run. Only a real run can also leave out the settings that the Kafka version does not know. */
export function describeUserFiles({ brokerConfig: file, topics }: SetupFiles, brokers?: number): string {
  const section = (title: string, lines: string[]) => `${[title, ...lines.map(indent)].join('\n')}\n\n`;
  let text = '';
  if (file !== undefined) {
    const { kept, leftOut } = fitBrokerConfig(file.settings, undefined, brokers);
    const lines = listMaskedSettings(kept);
    text += section(`${pluralize(lines.length, 'broker setting')} from ${file.path}`, [
      ...lines,
      ...leftOut.map((key) => `${key} is left out`),
    ]);
  }
  if (topics !== undefined) {
    const lines = topics.slice(0, maxListedTopics).map(describeUserTopic);
    if (topics.length > lines.length) lines.push(`and ${topics.length - lines.length} more`);
    text += section(`${pluralize(topics.length, 'topic')} from --topics`, lines);
  }
  return text;
}
