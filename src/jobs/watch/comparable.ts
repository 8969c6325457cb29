/**
 * An upgrade or a downgrade changes what the brokers can report. What they report only before or only after
 * it is no difference.
 */

import type { Gap } from '../../base/gap.ts';
import type { ClusterDescription } from '../../model/cluster/description.ts';
import { unknownRelease } from '../../model/cluster/mode.ts';
import { hasTopicId } from '../../model/cluster/partitions.ts';

/** The subjects of gaps. */
export const withoutTopicIds = 'whether a topic was deleted and created again';
export const withoutReleases = 'whether all brokers run the same version';

/** @returns both descriptions without the parts that either of them lacks, and these parts */
export function keepComparable(
  before: ClusterDescription,
  after: ClusterDescription,
): { before: ClusterDescription; after: ClusterDescription; unsupported: Gap[] } {
  const reasons = new Map([...after.unsupported, ...before.unsupported]);
  const withoutId = new Set(
    [...before.topics, ...after.topics].flatMap(({ name, id = '' }) => (hasTopicId(id) ? [] : name)),
  );
  const reduce = (description: ClusterDescription): ClusterDescription => ({
    ...description,
    denied: description.denied.filter((part) => !reasons.has(part)),
    topics: description.topics.map((topic) => ({
      ...topic,
      ...(withoutId.has(topic.name) && { id: undefined }),
      ...(reasons.has('settings of topics') && { config: undefined }),
    })),
    ...(reasons.has('settings of brokers') && { brokerConfigs: {} }),
    ...(reasons.has('committed offsets') && { groups: {} }),
    ...(reasons.has('ACLs') && { acls: null }),
    ...(reasons.has('quotas') && { quotas: {} }),
    ...(reasons.has('SCRAM users') && { scramUsers: {} }),
  });
  const unsupported: Gap[] = Array.from(reasons, ([subject, reason]) => ({ subject, reason }));
  if (before.topics.some(({ name }) => withoutId.has(name)))
    unsupported.push({
      subject: withoutTopicIds,
      reason: 'the brokers do not report topic ids',
    });
  if (after.brokers.values().some(({ release }) => release === unknownRelease))
    unsupported.push({
      subject: withoutReleases,
      reason: 'their requests match no known release of Apache Kafka',
    });
  return { before: reduce(before), after: reduce(after), unsupported };
}
