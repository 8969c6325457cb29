import { shortenList } from '../../base/text/words.ts';
import { countReplicas, type DescribedTopic } from '../../model/cluster/description.ts';
import type { Properties } from './original.ts';
import { selectPortable } from './portable-settings.ts';
import type { ClusterContents } from './read-cluster.ts';

interface CombinedSettings {
  settings: Properties;
  /** The keys that are not portable. */
  leftOut: string[];
  notes: string[];
}

const listKeys = (all: readonly Properties[]): string[] => [...new Set(all.flatMap(Object.keys))].sort();

/** Combines the settings of all brokers into those of one server.properties. */
export function combineBrokerSettings({ brokerSettings, topics }: ClusterContents): CombinedSettings {
  const portable = brokerSettings.map(selectPortable);
  const keys = listKeys(portable);
  const settings: Record<string, string> = {};
  const differing: string[] = [];
  for (const key of keys) {
    const byValue = [...Map.groupBy(portable, (each) => each[key])];
    const [mostCommon] = byValue.sort(([, a], [, b]) => b.length - a.length)[0]!;
    if (mostCommon !== undefined) settings[key] = mostCommon;
    if (byValue.length > 1) differing.push(key);
  }
  const notes: string[] = [];
  if (differing.length > 0)
    notes.push(
      `Your brokers differ in ${shortenList(differing.join(', '), 10)}. The test cluster uses the most common value.`,
    );
  for (const { topic, key, byDefault, read } of internalSettings) {
    const found = topics.find(({ name }) => name === topic);
    const configured = Number(settings[key] ?? byDefault);
    const actual = found === undefined ? configured : read(found, configured);
    if (actual === configured) continue;
    settings[key] = String(actual);
    notes.push(`The test cluster uses ${key}=${actual} instead of ${configured}, to match your ${topic}.`);
  }
  return { settings, leftOut: listKeys(brokerSettings).filter((key) => !keys.includes(key)), notes };
}

interface InternalSetting {
  topic: string;
  key: string;
  byDefault: number;
  read(topic: DescribedTopic, configured: number): number;
}

/** Kafka reads these only when it creates the topic, which may have been long before their last change. */
const internalSettings: readonly InternalSetting[] = [
  { topic: '__consumer_offsets', key: 'offsets.topic.replication.factor', byDefault: 3, read: countReplicas },
  {
    topic: '__transaction_state',
    key: 'transaction.state.log.replication.factor',
    byDefault: 3,
    read: countReplicas,
  },
  {
    topic: '__transaction_state',
    key: 'transaction.state.log.min.isr',
    byDefault: 2,
    read: (topic, configured) =>
      Number(topic.config?.['min.insync.replicas'] ?? Math.min(configured, countReplicas(topic))),
  },
];
