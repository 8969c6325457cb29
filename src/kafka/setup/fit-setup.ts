import { UsageError } from '../../base/errors.ts';
import type { Gap } from '../../base/gap.ts';
import { pluralize, shortenList } from '../../base/text/words.ts';
import { defaultSizes, type Mode } from '../../model/cluster/mode.ts';
import {
  type DocumentedSettings,
  type Settings,
  selectControllerSettings,
} from '../../model/cluster/settings.ts';
import { hasTieredStorage } from '../../model/cluster/tiered-storage.ts';
import type { TopicSpec } from '../requests/topics.ts';
import type { TestCluster } from './broker-config.ts';
import { type BrokerConfig, findRefusedValues, fitBrokerConfig } from './broker-config.ts';
import type { SetupFiles } from './read-setup.ts';
import { fitTopicReplicas } from './representative-topics.ts';

/** The settings that a Kafka version has. Only its image knows them. */
export interface KnownSettings {
  kafkaVersion: string;
  nodes: DocumentedSettings;
  topics: DocumentedSettings;
}

export interface FittedSetup {
  brokerConfig: BrokerConfig;
  topics: TopicSpec[];
  /** Settings of topics that the test cluster cannot use. */
  leftOutOfTopics: string[];
}

/**
 * @param known is missing in a dry run without the image, which keeps the settings that the version lacks
 * @param ofTopics broker settings that follow from the user's topics
 * @throws UsageError for a value that the version refuses
 */
export function fitSetup(
  { brokerConfig: file, topics = [] }: SetupFiles,
  known: KnownSettings | undefined,
  cluster: Partial<TestCluster>,
  ofTopics?: Readonly<Record<string, string>>,
): FittedSetup {
  const brokerConfig = file
    ? fitBrokerConfig(file.settings, known?.nodes, cluster, ofTopics)
    : { kept: {}, replaced: [], leftOut: [] };
  if (known === undefined) return { brokerConfig, topics, leftOutOfTopics: [] };
  const selected = selectTopicSettings(topics, known.topics, hasTieredStorage(cluster.settings ?? {}));
  const fitted = { brokerConfig, topics: selected.topics, leftOutOfTopics: selected.leftOut };
  const [wrong] = listRefused(fitted, known);
  if (wrong !== undefined) throw new UsageError(`Kafka ${known.kafkaVersion} rejects this setting: ${wrong}`);
  return fitted;
}

/** A smaller test cluster can lower the brokers' `min.insync.replicas`. That is meant for new topics only. */
export function keepMinIsr({ brokerConfig, topics }: FittedSetup, files: SetupFiles): TopicSpec[] {
  const key = 'min.insync.replicas';
  const written = files.brokerConfig?.settings[key];
  if (written === undefined || written === brokerConfig.kept[key]) return topics;
  return topics.map((topic) => ({ ...topic, config: { [key]: written, ...topic.config } }));
}

/** Internal topics keep the replicas with which they were created, whatever the brokers' file says today. */
export function copyInternalReplicas(
  { internalTopics = [] }: SetupFiles,
  brokers = defaultSizes.brokers,
): Record<string, string> {
  const settings: Record<string, string> = {};
  for (const { name, replicationFactor, config } of internalTopics) {
    const replicas = Math.min(replicationFactor, brokers);
    if (name === '__consumer_offsets') settings['offsets.topic.replication.factor'] = `${replicas}`;
    if (name !== '__transaction_state' || replicas < replicationFactor) continue;
    settings['transaction.state.log.replication.factor'] = `${replicas}`;
    settings['transaction.state.log.min.isr'] = config['min.insync.replicas'] ?? `${Math.min(2, replicas)}`;
  }
  return settings;
}

const listRefused = ({ brokerConfig, topics }: FittedSetup, known: KnownSettings): string[] => [
  ...findRefusedValues(brokerConfig.kept, known.nodes),
  ...findRefusedTopicSettings(topics, known.topics),
];

export function listLeftOut({ brokerConfig, leftOutOfTopics }: FittedSetup): Gap[] {
  const keys = [...brokerConfig.leftOut, ...leftOutOfTopics];
  return keys.length === 0
    ? []
    : [{ subject: shortenList(keys.join(', '), 10), reason: 'the test cluster cannot use such settings' }];
}

/** Separate controllers are assumed to have the same values as the brokers' file. */
export function spreadOverRoles(broker: Readonly<Record<string, string>> = {}, mode: Mode): Settings {
  const hasControllers = mode === 'kraft' || mode === 'zk-to-kraft';
  return { broker, ...(hasControllers && { controller: selectControllerSettings(broker) }) };
}

/** Keeps all topics with all of their partitions, but none with more replicas than brokers. */
export const fitReplicasOfTopics = (files: SetupFiles, brokers = defaultSizes.brokers): SetupFiles => ({
  ...files,
  topics: files.topics?.map((topic) =>
    fitTopicReplicas(topic, { brokers, brokerSettings: files.brokerConfig?.settings ?? {} }),
  ),
});

const ofTiers = /^(remote|local\.retention)\./;

/** @param known the settings of topics in the version of the test cluster */
export function selectTopicSettings(
  topics: readonly TopicSpec[],
  known: DocumentedSettings,
  isTiered = false,
) {
  // The test cluster has small disks.
  const isKept = (key: string) => known.has(key) && key !== 'preallocate' && (isTiered || !ofTiers.test(key));
  const keys = new Set(topics.flatMap(({ config }) => Object.keys(config)));
  return {
    topics: topics.map((topic) => ({
      ...topic,
      config: Object.fromEntries(Object.entries(topic.config).filter(([key]) => isKept(key))),
    })),
    leftOut: [...keys].filter((key) => !isKept(key)),
  };
}

/**
 * The settings that the version refuses: "segment.bytes=524288 is less than 1048576 (orders, payments and 3
 * more topics)".
 */
export function findRefusedTopicSettings(topics: readonly TopicSpec[], known: DocumentedSettings): string[] {
  const found = topics.flatMap(({ name, config }) =>
    findRefusedValues(config, known).map((problem) => ({ name, problem })),
  );
  return [...Map.groupBy(found, ({ problem }) => problem)].map(([problem, same]) => {
    const names = same.map(({ name }) => name);
    const others = names.length > 3 ? ` and ${pluralize(names.length - 3, 'more topic')}` : '';
    return `${problem} (${names.slice(0, 3).join(', ')}${others})`;
  });
}
