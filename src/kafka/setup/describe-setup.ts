/** Tells the user what the test cluster takes from `--broker-config` and `--topics`. */

import type { Gap } from '../../base/gap.ts';
import { listMaskedSettings } from '../../base/secrets/mask-settings.ts';
import { indent, pluralize, shortenList, wrapText } from '../../base/text/words.ts';
import { compareVersions, defaultSizes, getRelease, modeNames } from '../../model/cluster/mode.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import type { TopicSpec } from '../requests/topics.ts';
import { type BrokerConfig, selectUsed } from './broker-config.ts';
import { findProtocol, findSecurity, listMechanisms } from './broker-security.ts';
import { isController } from './deployment.ts';
import type { SetupFiles } from './read-setup.ts';
import { findRealNodes } from './real-nodes.ts';
import { findRealState } from './real-state.ts';

const sessionTimeout = 'broker.session.timeout.ms';

/**
 * Says where the test cluster differs from the cluster that the file describes, and which option would close
 * the gap.
 * @param upgradeTo the file may already have the version to which a rehearsal upgrades
 */
export function listDifferences(
  files: SetupFiles,
  { modes, kafkaVersion, sizes, settings }: WantedCluster,
  upgradeTo?: string,
): Gap[] {
  const { settings: written = {} } = files.brokerConfig ?? {};
  const { version, mode, brokers = 0, voters, racks = {}, security } = findRealNodes(files);
  const { metadataVersion } = findRealState(files);
  const test = { ...defaultSizes, ...sizes };
  const isMigration = modes.includes('zk-to-kraft');
  const startMode = isMigration ? 'zk' : modes[0]!;
  const votersKey = startMode === 'kraft' ? 'controllers' : startMode === 'zk' ? 'zookeepers' : 'brokers';
  const login = security ?? findSecurity(written) ?? describeOtherLogin(written);
  const testLogin = settings.cluster?.security ?? 'PLAINTEXT';
  const isSameVersion = (other = ''): boolean => other === version || other.startsWith(`${version}.`);
  const ofDefaults = { name: 'new topics', replicationFactor: Number(written['default.replication.factor']) };
  const shrunk = (files.topics ?? [ofDefaults]).filter(
    ({ replicationFactor }) => replicationFactor > test.brokers,
  );
  const differences = [
    login !== 'PLAINTEXT' &&
      login !== testLogin && {
        subject: `your own login (${login})`,
        reason: `the test cluster uses ${testLogin} (see --security)`,
      },
    version !== undefined &&
      ![kafkaVersion, upgradeTo].some(isSameVersion) && {
        subject: `your Kafka version ${version}`,
        reason: `the test cluster starts with ${kafkaVersion}`,
      },
    metadataVersion !== undefined &&
      [version ?? kafkaVersion, kafkaVersion].every(
        (each) => compareVersions(getRelease(metadataVersion), getRelease(each)) < 0,
      ) &&
      settings.cluster?.metadataVersion === undefined && {
        subject: 'your metadata version',
        reason: `the test cluster has a newer one (add --set cluster:metadataVersion=${metadataVersion})`,
      },
    mode !== undefined &&
      mode !== startMode &&
      !modes.includes(mode) && {
        subject: `your ${modeNames[mode]} mode`,
        reason: `the test cluster starts in ${modeNames[startMode]} mode${isMigration ? '' : ' (see --mode)'}`,
      },
    brokers > 0 &&
      brokers !== test.brokers && {
        subject: `outages with ${pluralize(brokers, 'broker')}`,
        reason: `the test cluster has ${test.brokers} (see --brokers)`,
      },
    voters !== undefined &&
      voters < test[votersKey] && {
        subject: `outages with a quorum of ${voters}`,
        reason: `the test cluster has a quorum of ${test[votersKey]} (see --${votersKey})`,
      },
    // Strimzi gives its controllers the same settings, and a deployment has their own.
    (mode ?? startMode) === 'kraft' &&
      files.brokerConfig?.cluster === undefined &&
      !files.brokerConfig?.deployment?.nodes.some(isController) &&
      written[sessionTimeout] !== undefined &&
      settings.controller?.[sessionTimeout] === undefined && {
        subject: `${sessionTimeout} on your controllers`,
        reason:
          "the test assumes the value in your brokers' file, but only the controllers' value has an effect",
      },
    shrunk.length > 0 && {
      subject: `outages of ${shortenList(shrunk.map(({ name }) => name).join(', '), 3)} with more than ${test.brokers} replicas`,
      reason: 'the test cluster has too few brokers, and lowers min.insync.replicas too (see --brokers)',
    },
    (Boolean(written['broker.rack']) || new Set(Object.values(racks)).size > 1) &&
      sizes.zones === undefined && {
        subject: 'outages when a rack is lost',
        reason: 'the test cluster has no zones (see --zones)',
      },
  ];
  return differences.filter((each) => each !== false);
}

/** For brokers without a mechanism that the test cluster can have. Kafka's default is Kerberos. */
function describeOtherLogin(settings: Readonly<Record<string, string>>): string {
  const protocol = findProtocol(settings);
  return protocol === 'PLAINTEXT' ? protocol : `${protocol}:${listMechanisms(settings)[0] ?? 'GSSAPI'}`;
}

export const describeUserTopic = ({ name, partitions, replicationFactor, config }: TopicSpec): string =>
  [
    `${name}: ${pluralize(partitions, 'partition')}`,
    pluralize(replicationFactor, 'replica'),
    ...listMaskedSettings(config),
  ].join(', ');

const maxListedTopics = 20;

/** For a dry run. */
export function describeUserFiles({ brokerConfig: file, topics }: SetupFiles, fitted: BrokerConfig): string {
  const section = (title: string, lines: string[]) => `${[title, ...lines.map(indent)].join('\n')}\n\n`;
  let text = '';
  if (file !== undefined) {
    const used = listMaskedSettings(selectUsed(file.settings, fitted));
    const nameKeys = (label: string, keys: readonly string[]): string[] =>
      keys.length === 0 ? [] : [wrapText(`${label}: ${keys.join(', ')}`, 76).join('\n  ')];
    text += section(`The test cluster uses ${pluralize(used.length, 'broker setting')} from ${file.path}`, [
      ...used,
      ...nameKeys("replaced by the test cluster's own values", fitted.replaced),
      ...nameKeys('ignored', fitted.leftOut),
    ]);
  }
  if (topics !== undefined) {
    const lines = topics.slice(0, maxListedTopics).map(describeUserTopic);
    if (topics.length > lines.length) lines.push(`and ${topics.length - lines.length} more`);
    text += section(`${pluralize(topics.length, 'topic')} from --topics`, lines);
  }
  return text;
}
