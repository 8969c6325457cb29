/** The lag of consumer groups: how many records they have not committed yet. */

import { sum } from 'd3-array';
import type { EpochOffset, GroupState } from '../../model/cluster/partitions.ts';
import type { Admin } from './admin.ts';
import { fetchGroupStates } from './group-states.ts';
import { listOffsets, logPositions } from './partition-offsets.ts';
import { fetchClusterState } from './partitions.ts';

/** The history has the lag of no more groups than this, the first in alphabetical order. */
const maxGroups = 50;

/** @returns the sum over all partitions, by group */
export async function readLags({ connections }: Admin): Promise<Map<string, number>> {
  const { brokers, partitions } = await connections.sendToAny(fetchClusterState);
  const groups = await fetchGroupStates(connections, brokers.values());
  const read = new Set(groups.values().flatMap(({ offsets }) => offsets.keys()));
  const wanted = partitions.values().filter(({ name }) => read.has(name));
  return sumLags(
    groups,
    await listOffsets({ connections, brokers }, wanted, () => logPositions.highWatermark),
  );
}

export function sumLags(
  groups: ReadonlyMap<string, GroupState>,
  ends: ReadonlyMap<string, EpochOffset>,
): Map<string, number> {
  const names = [...groups.keys()].filter((name) => groups.get(name)!.offsets.size > 0);
  return new Map(
    names
      .sort()
      .slice(0, maxGroups)
      .map((name) => [name, sumLag(groups.get(name)!.offsets, ends)]),
  );
}

export function sumLag(offsets: Iterable<[string, number]>, ends: ReadonlyMap<string, EpochOffset>): number {
  return sum(Iterator.from(offsets), ([partition, offset]) =>
    Math.max(0, (ends.get(partition)?.offset ?? 0) - offset),
  );
}
