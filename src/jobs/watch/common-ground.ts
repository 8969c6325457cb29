/**
 * An upgrade or a downgrade changes what the brokers can report. What they report only before or only after
 * it is no difference.
 */

import type { Gap } from '../../base/gap.ts';
import type { Properties } from '../../kafka/requests/inventory.ts';
import type { ClusterSurvey } from '../../kafka/requests/survey.ts';
import { unknownRelease } from '../../model/cluster/mode.ts';
import { hasTopicId } from '../../model/cluster/partitions.ts';

/** @returns both surveys without the parts that either of them lacks, and these parts */
export function findCommonGround(
  before: ClusterSurvey,
  after: ClusterSurvey,
): { before: ClusterSurvey; after: ClusterSurvey; unsupported: Gap[] } {
  const reasons = new Map([...after.unsupported, ...before.unsupported]);
  const withoutId = new Set(
    [before, after].flatMap(({ inventory }) =>
      Object.entries(inventory.topics).flatMap(([name, { id }]) => (hasTopicId(String(id)) ? [] : name)),
    ),
  );
  const reduceTopic = (name: string, topic: Properties): Properties =>
    Object.fromEntries(
      Object.entries(topic).filter(([key]) =>
        key === 'id'
          ? !withoutId.has(name)
          : key.startsWith('partition ') || !reasons.has('settings of topics'),
      ),
    );
  const reduce = ({ inventory, denied, ...survey }: ClusterSurvey): ClusterSurvey => ({
    ...survey,
    denied: denied.filter((part) => !reasons.has(part)),
    inventory: {
      ...inventory,
      topics: Object.fromEntries(
        Object.entries(inventory.topics).map(([name, topic]) => [name, reduceTopic(name, topic)]),
      ),
      ...(reasons.has('settings of brokers') && { brokerConfigs: {} }),
      ...(reasons.has('committed offsets') && { groups: {} }),
      ...(reasons.has('ACLs') && { acls: null }),
      ...(reasons.has('quotas') && { quotas: {} }),
      ...(reasons.has('SCRAM users') && { scramUsers: {} }),
    },
  });
  const unsupported: Gap[] = Array.from(reasons, ([subject, reason]) => ({ subject, reason }));
  if (Object.keys(before.inventory.topics).some((name) => withoutId.has(name)))
    unsupported.push({
      subject: 'whether a topic was deleted and created again',
      reason: 'the brokers do not report topic ids',
    });
  if (after.brokers.values().some(({ release }) => release === unknownRelease))
    unsupported.push({
      subject: 'whether all brokers run the same version',
      reason: 'their requests match no known release of Apache Kafka',
    });
  return { before: reduce(before), after: reduce(after), unsupported };
}
