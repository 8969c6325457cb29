/** Finds new places for replicas, so that each partition survives the loss of any broker or rack. */

import type { DescribedPartition } from '../../kafka/setup/described-partitions.ts';
import { mapRacks } from './impacts.ts';
import type { RealSetup } from './rule.ts';

/** @returns undefined if no placement on the present racks is enough */
export type Reassign = (partition: DescribedPartition, minIsr: number) => DescribedPartition | undefined;

/**
 * Only the replicas that a rack has too many of move, which is the fewest possible. Lagging replicas move
 * first, and the preferred leader last. Each goes to the rack with the fewest replicas of its partition, and
 * there to the emptiest broker that is running.
 */
export function createReassign({ nodes, topics }: RealSetup): Reassign {
  const racks = mapRacks(nodes);
  const brokersByRack = Map.groupBy(racks.keys(), (id) => racks.get(id)!);
  const { getLoad, addLoad } = trackLoads(topics);
  const countInRack = (ids: readonly string[], rack: string): number =>
    ids.filter((id) => racks.get(id) === rack).length;

  const chooseBroker = (replicas: readonly string[], mostPerRack: number): string | undefined => {
    for (let count = 0; count < mostPerRack; count++) {
      let best: string | undefined;
      for (const [rack, ids] of brokersByRack)
        for (const id of countInRack(replicas, rack) === count ? ids : [])
          if (!replicas.includes(id) && (best === undefined || getLoad(id) < getLoad(best))) best = id;
      if (best !== undefined) return best;
    }
    return undefined;
  };

  return (partition, minIsr) => {
    const replicas = [...partition.replicas];
    const mostPerRack = replicas.length - minIsr;
    const lagging = replicas.filter((id) => !partition.inSync.includes(id));
    for (const id of new Set([...lagging, ...replicas.toReversed()])) {
      const rack = racks.get(id);
      if (rack === undefined || countInRack(replicas, rack) <= mostPerRack) continue;
      const broker = chooseBroker(replicas, mostPerRack);
      if (broker === undefined) return undefined;
      replicas[replicas.indexOf(id)] = broker;
    }
    addLoad(partition.replicas, -1);
    addLoad(replicas, 1);
    return { ...partition, replicas };
  };
}

/** Adds replicas in the racks that have the fewest of their partition, and there on the emptiest broker. */
export function addReplicas(
  partitions: readonly DescribedPartition[],
  wanted: number,
  { nodes, topics }: RealSetup,
): DescribedPartition[] {
  const racks = mapRacks(nodes);
  const { ids, getLoad, addLoad } = trackLoads(topics);
  const brokers = [...new Set([...ids, ...Object.keys(nodes.racks ?? {})])];
  if (brokers.length < wanted) return [];
  return partitions.map((partition) => {
    const replicas = [...partition.replicas];
    const countNeighbours = (id: string): number =>
      replicas.filter((each) => racks.get(each) === racks.get(id)).length;
    const isBetter = (a: string, b: string): boolean =>
      (countNeighbours(a) - countNeighbours(b) || getLoad(a) - getLoad(b)) < 0;
    while (replicas.length < wanted) {
      const broker = brokers
        .filter((id) => !replicas.includes(id))
        .reduce((best, id) => (isBetter(id, best) ? id : best));
      replicas.push(broker);
      addLoad([broker], 1);
    }
    return { ...partition, replicas };
  });
}

/** The number of replicas on each broker. */
interface Loads {
  ids: string[];
  getLoad(id: string): number;
  addLoad(ids: readonly string[], change: number): void;
}

function trackLoads(topics: RealSetup['topics']): Loads {
  const loads = new Map<string, number>();
  const getLoad = (id: string): number => loads.get(id) ?? 0;
  const addLoad = (ids: readonly string[], change: number): void => {
    for (const id of ids) loads.set(id, getLoad(id) + change);
  };
  for (const { partitions } of topics) for (const { replicas } of partitions) addLoad(replicas, 1);
  const inSync = new Set(
    topics.values().flatMap(({ partitions }) => partitions.flatMap((each) => each.inSync)),
  );
  // A broker that is in no ISR seems to be down, so it is the last choice.
  addLoad([...new Set(loads.keys()).difference(inSync)], Infinity);
  return { ids: [...loads.keys()], getLoad, addLoad };
}
