import { sum } from 'd3-array';
import { formatCount, pluralize } from '../../../base/text/words.ts';
import { needsAllReplicas } from '../../../model/cluster/min-isr.ts';
import {
  canSpareBroker,
  type Impact,
  listConcerned,
  listImpacts,
  mapRacks,
  mentionReassignment,
} from '../impacts.ts';
import type { RealTopic } from '../real-topics.ts';
import { formatSome, formatTopics, getNames, type RealSetup, type Rule, type Weakness } from '../rule.ts';

export const rackPlacement: Rule = {
  isAboutBrokers: true,
  isPerTopic: true,
  find(setup) {
    const crowded = listCrowdedTopics(setup);
    if (crowded.length > 0) return [describeCrowdedTopics(crowded)];
    const topics = setup.topics.filter(({ partitions, minIsr }) =>
      partitions.some((partition) => canSpareBroker(partition, minIsr)),
    );
    const impacts = listImpacts({ ...setup, topics })
      .filter(({ failure, isDueToIsr }) => failure === 'rack' && !isDueToIsr)
      .filter(({ topic, partition }) => canSpareBroker(partition, topic.minIsr))
      .toArray();
    if (impacts.length === 0) return [];
    const rackSizes = countRackSizes(mapRacks(setup.nodes).values());
    const fragile = [...new Set(impacts.map(({ topic }) => topic))].filter(
      ({ minIsr, replicationFactor }) => replicationFactor < countReplicasForRacks(minIsr, rackSizes),
    );
    const remedy = 'place min.insync.replicas replicas of each partition outside of each rack';
    return [{ ...describeImpacts(impacts), remedy, fragileTopics: getNames(fragile) }];
  },
};

/** Without the rack of each broker: the topics that cannot spare a zone, wherever their replicas are. */
export function listCrowdedTopics({ topics, nodes, zones }: RealSetup): RealTopic[] {
  if (zones === undefined || mapRacks(nodes).size > 0) return [];
  return topics.filter((topic) => {
    const { replicationFactor, minIsr, isAssumed } = topic;
    const needed = countReplicasForRacks(minIsr, countRackSizes(zones.listBrokers(replicationFactor)));
    return !isAssumed && !needsAllReplicas(topic) && replicationFactor < needed;
  });
}

/** It has no `topics`, because a plan needs the rack of each broker. */
const describeCrowdedTopics = (topics: readonly RealTopic[]): Weakness => ({
  failure: 'rack',
  problem: `if one of your zones is lost, writes to ${formatTopics(topics)} fail, because fewer than min.insync.replicas replicas are in the other zones`,
  remedy:
    'spread the replicas over three zones, or give each partition min.insync.replicas replicas in each of two zones',
  fragileTopics: getNames(topics),
});

/** @param racks the rack of each broker */
export const countRackSizes = (racks: Iterable<string | undefined>): number[] =>
  Array.from(Map.groupBy(racks, (rack) => rack).values(), ({ length }) => length);

/** @returns the fewest replicas of which `minIsr` are outside of each rack; Infinity with too few brokers */
export function countReplicasForRacks(minIsr: number, rackSizes: readonly number[]): number {
  for (let perRack = 1; perRack <= Math.max(...rackSizes); perRack++) {
    const room = sum(rackSizes, (size) => Math.min(size, perRack));
    if (room >= minIsr + perRack) return minIsr + perRack;
  }
  return Infinity;
}

function describeImpacts(impacts: readonly Impact[]): Omit<Weakness, 'remedy'> {
  const byRack = [...Map.groupBy(impacts, ({ lost }) => lost).values()].sort((a, b) => b.length - a.length);
  const [worst, ...others] = byRack as [Impact[], ...Impact[][]];
  const topics = [...new Set(worst.map(({ topic }) => topic))];
  const total = sum(topics, ({ partitionCount }) => partitionCount);
  const ofOthers = formatSome(
    others.map((same) => `${pluralize(same.length, 'partition')} if rack ${same[0]!.lost} is lost`),
  );
  const concerned = listConcerned(impacts);
  return {
    failure: 'rack',
    problem: `${mentionReassignment(concerned.partitions)}if rack ${worst[0]!.lost} is lost, writes fail for ${worst.length === total ? 'every partition' : `${formatCount(worst.length)} of ${pluralize(total, 'partition')}`} of ${formatSome(getNames(topics))}, because fewer than min.insync.replicas replicas are in other racks${ofOthers && `. Writes also fail for ${ofOthers}`}`,
    ...concerned,
  };
}
