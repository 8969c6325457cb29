/** Compares the settings of the user's topics with those that a Kafka version has. */

import { pluralize } from '../../base/text/words.ts';
import type { DocumentedSettings } from '../../model/cluster/settings.ts';
import type { TopicSpec } from '../requests/topics.ts';
import { findRefusedValues } from './broker-config.ts';

/** The test cluster has no storage for tiers, and small disks. */
const unavailable = /^(remote|local\.retention)\.|^preallocate$/;

/** @param known the settings of topics in the version of the test cluster */
export function selectTopicSettings(topics: readonly TopicSpec[], known: DocumentedSettings) {
  const isKept = (key: string) => known.has(key) && !unavailable.test(key);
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
