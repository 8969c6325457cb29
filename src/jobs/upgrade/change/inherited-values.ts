/** `kafka-topics.sh` prints the values that a topic inherits from the brokers as if they were its own. */

import type { Gap } from '../../../base/gap.ts';
import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { toTopicKey } from '../../../model/cluster/settings.ts';
import { listNames } from '../preflight/finding.ts';
import { omitKeys } from '../preflight/parser-input.ts';

/** Kafka sets these when it creates an internal topic. */
const isSetByKafka = (topic: string, key: string): boolean =>
  /^(cleanup\.policy|segment\.bytes|compression\.type)$/.test(key) ||
  (key === 'min.insync.replicas' && topic !== '__consumer_offsets');

/**
 * A topic that has the brokers' present value most likely inherits it, and will then get the new one.
 * @param keys the broker settings that change
 * @returns the same files if no topic has such a value
 */
export function removeInheritedValues(
  files: SetupFiles,
  keys: readonly string[],
): { before: SetupFiles; notChecked: Gap[] } {
  const { brokerConfig, partitions = [] } = files;
  let { topics, internalTopics = [] } = files;
  const notChecked: Gap[] = [];
  // The other formats have no partitions, and only the topics' own values.
  for (const key of partitions.length > 0 ? keys : []) {
    const topicKey = toTopicKey(key);
    const mayInherit = ({ config }: TopicSpec): boolean =>
      topicKey in config && (brokerConfig === undefined || config[topicKey] === brokerConfig.settings[key]);
    const heirs = new Set([
      ...(topics ?? []).filter(mayInherit),
      ...internalTopics.filter((topic) => mayInherit(topic) && !isSetByKafka(topic.name, topicKey)),
    ]);
    if (heirs.size === 0) continue;
    const subject = `whether the new ${key} applies to ${listNames(heirs.values().map(({ name }) => name))}`;
    const assumption = brokerConfig ? 'it does' : 'it does not, because --broker-config was not given';
    const reason = `kafka-topics.sh does not show which values a topic inherits, and the rehearsal assumes that ${assumption}`;
    notChecked.push({ subject, reason });
    if (brokerConfig === undefined) continue;
    const remove = (topic: TopicSpec): TopicSpec =>
      heirs.has(topic) ? { ...topic, config: omitKeys(topic.config, (each) => each === topicKey) } : topic;
    [topics, internalTopics] = [topics?.map(remove), internalTopics.map(remove)];
  }
  const hasHeirs = brokerConfig !== undefined && notChecked.length > 0;
  return { before: hasHeirs ? { ...files, topics, internalTopics } : files, notChecked };
}
