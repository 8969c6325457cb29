/** Partitions that cannot spare a broker. */

import { pluralize } from '../../../base/text/words.ts';
import { listLagging } from '../../../model/cluster/description.ts';
import { describeReplication, needsAllReplicas } from '../../../model/cluster/min-isr.ts';
import {
  canSpareBroker,
  listConcerned,
  listImpacts,
  mentionReassignment,
  namePartition,
} from '../impacts.ts';
import type { RealTopic } from '../real-topics.ts';
import { formatBrokers, formatSome, getNames, type Rule, type Weakness } from '../rule.ts';

const consequences = new Map([
  ['__consumer_offsets', 'consumer groups cannot commit offsets'],
  ['__transaction_state', 'transactions stop'],
  ['__share_group_state', 'share groups stop'],
  ['__remote_log_metadata', 'tiered storage stops'],
]);

export const tooFewReplicas: Rule = {
  isAboutBrokers: true,
  isPerTopic: true,
  find(setup) {
    const weak = setup.topics.map(selectWeakPartitions).filter(needsAllReplicas);
    const groups = Map.groupBy(
      weak,
      ({ isAssumed = false, replicationFactor }) => `${isAssumed} ${Math.min(replicationFactor, 3)}`,
    );
    return Array.from(groups.values(), describeWeakTopics);
  },
};

/** The partitions of one topic can have different numbers of replicas. */
export function selectWeakPartitions(topic: RealTopic): RealTopic {
  if (topic.partitions.length === 0) return topic;
  const partitions = topic.partitions.filter((partition) => !canSpareBroker(partition, topic.minIsr));
  const replicationFactor = partitions.reduce(
    (least, { replicas }) => Math.min(least, replicas.length),
    Infinity,
  );
  return { ...topic, partitions, replicationFactor };
}

/** The plan replaces the remedy of an open risk with exact steps. */
function describeWeakTopics(topics: readonly RealTopic[]): Weakness {
  const [{ isAssumed = false, replicationFactor }] = topics as [RealTopic];
  const names = topics.flatMap(({ name, partitions, partitionCount }) =>
    partitions.length > 0 && partitions.length < partitionCount ? partitions.map(namePartition) : name,
  );
  const stopped = topics.flatMap(({ name }) => consequences.get(name) ?? []).join(' and ');
  const causes = formatSome(topics.map(describeReplication));
  const partitions = topics.flatMap((topic) => topic.partitions);
  const remedy = 'give each partition more replicas than min.insync.replicas';
  return {
    failure: 'broker',
    isAssumed,
    problem: `${mentionReassignment(partitions)}while one broker is down, ${replicationFactor === 1 ? 'reads and ' : ''}writes to ${formatSome(names)} fail (${causes})${stopped && `, so ${stopped}`}`,
    remedy: isAssumed ? `if the topic exists as your settings describe it, ${remedy}` : remedy,
    topics: getNames(topics),
    fragileTopics: getNames(topics),
    partitions,
  };
}

export const replicasOutOfSync: Rule = {
  isAboutBrokers: true,
  isPerTopic: true,
  find(setup) {
    const lagging = setup.topics.filter(({ partitions }) =>
      partitions.some((partition) => partition.reassignment || listLagging(partition).length > 0),
    );
    const impacts = listImpacts({ ...setup, topics: lagging })
      .filter(({ isDueToIsr, effect }) => isDueToIsr && effect !== 'unclean election')
      .toArray();
    if (impacts.length === 0) return [];
    const concerned = listConcerned(impacts);
    const { partitions } = concerned;
    const failure = impacts.every((each) => each.failure === 'rack') ? 'rack' : 'broker';
    const lost =
      impacts.every((each) => each.failure !== 'rack') || failure === 'rack' ? failure : 'broker or rack';
    const broken = impacts.flatMap((each) => (each.failure === 'none' ? namePartition(each.partition) : []));
    const behind = partitions.flatMap(listLagging);
    const state = behind.length > 0 ? 'has shrunk' : 'does not have the new replicas yet';
    const actions = [
      behind.length > 0 && `bring the replicas on ${formatBrokers(behind)} back in sync`,
      partitions.some(({ reassignment }) => reassignment) && 'wait until the reassignment is complete',
    ].filter((action) => action !== false);
    return [
      {
        failure,
        problem:
          broken.length > 0
            ? `writes to ${formatSome(broken)} fail already, because too few replicas are in sync${partitions.length > broken.length ? `, and ${pluralize(partitions.length - broken.length, 'other partition')} cannot spare a ${lost}` : ''}`
            : `the ISR of ${formatSome(partitions.map(namePartition))} ${state}, so writes fail if one more ${lost} is lost`,
        remedy: `${actions.join(', ')}, and then read your topics again`,
        ...concerned,
      },
    ];
  },
};
