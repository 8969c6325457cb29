/** Chooses the brokers for new replicas: across the racks first, and then by their load. */
import { type DescribedPartition, listHosts } from '../../../model/cluster/description.ts';
import type { RealTopic } from '../real-topics.ts';

/** What one partition needs. */
export interface Demand {
  partition: DescribedPartition;
  replicaCount: number;
  mostPerRack: number;
}

export interface Broker {
  id: string;
  rack: string | undefined;
  /** The number of its replicas. */
  load: number;
}

/** The replicas on each broker, once the reassignments in progress are complete. */
export function countLoads(topics: readonly RealTopic[]): Map<string, number> {
  const loads = new Map<string, number>();
  for (const { partitions } of topics)
    for (const partition of partitions)
      for (const id of listHosts(partition))
        loads.set(id, (loads.get(id) ?? 0) + (partition.reassignment?.removing.includes(id) ? 0 : 1));
  return loads;
}

/**
 * Only the replicas that a rack has too many of move, which is the fewest possible.
 * @param usable must be enough for each demand, and include its present brokers
 * @returns each partition as it is after the reassignment
 */
export function placeReplicas(
  demands: readonly Demand[],
  usable: readonly Broker[],
): Map<DescribedPartition, DescribedPartition> {
  const brokers = new Map(usable.map((broker) => [broker.id, { ...broker }]));
  const byRack = [...Map.groupBy(brokers.values(), ({ rack }) => rack).values()];
  const drafts = demands.map((demand) => {
    const slots = vacateSlots(demand, brokers);
    return { partition: demand.partition, slots, isVacant: slots.map((broker) => broker === undefined) };
  });
  // A later partition may have no choice, so the earlier choices are revised until none can be improved.
  let hasChanged = true;
  while (hasChanged) {
    hasChanged = false;
    for (const { slots, isVacant } of drafts)
      for (let i = 0; i < slots.length; i++) if (isVacant[i] && fillSlot(slots, i, byRack)) hasChanged = true;
  }
  return new Map(
    drafts.map(({ partition, slots }) => {
      const replicas = slots.map((broker) => broker!.id);
      // A reassignment waits for its new replicas, but does not repair one that lags.
      const isInSync = (id: string): boolean =>
        partition.inSync.includes(id) || !partition.replicas.includes(id);
      const inSync = replicas.every(isInSync) ? replicas : replicas.filter(isInSync);
      return [partition, { ...partition, replicas, inSync }];
    }),
  );
}

/** The replicas of a partition in their order, with a gap for each one that needs a broker. */
type Slots = (Broker | undefined)[];

function countInRack(slots: Slots, rack: string | undefined): number {
  let count = 0;
  for (const broker of slots) if (broker !== undefined && broker.rack === rack) count++;
  return count;
}

/** Lagging replicas leave first, then those of the fullest brokers, and the preferred leader last. */
function vacateSlots(
  { partition, replicaCount, mostPerRack }: Demand,
  brokers: ReadonlyMap<string, Broker>,
): Slots {
  const present = partition.replicas.map((id) => brokers.get(id)!);
  const slots: Slots = new Array(replicaCount).fill(undefined).map((_, i) => present[i]);
  const rank = ({ id }: Broker): number => {
    if (!partition.inSync.includes(id)) return 0;
    return id === partition.replicas[0] ? 2 : 1;
  };
  const isExcess = ({ rack }: Broker): boolean => countInRack(slots, rack) > mostPerRack;
  for (const broker of present.filter(isExcess).sort((a, b) => rank(a) - rank(b) || b.load - a.load)) {
    if (!isExcess(broker)) continue;
    slots[slots.indexOf(broker)] = undefined;
    broker.load--;
  }
  return slots;
}

/** @returns whether the slot has another broker than before */
function fillSlot(slots: Slots, index: number, byRack: readonly Broker[][]): boolean {
  const previous = slots[index];
  slots[index] = undefined;
  if (previous) previous.load--;
  let best = previous;
  let fewest = previous ? countInRack(slots, previous.rack) : Infinity;
  for (const brokers of byRack) {
    const count = countInRack(slots, brokers[0]!.rack);
    if (count > fewest) continue;
    for (const broker of brokers) {
      if ((count === fewest && broker.load >= best!.load) || slots.includes(broker)) continue;
      best = broker;
      fewest = count;
    }
  }
  slots[index] = best;
  best!.load++;
  return best !== previous;
}
