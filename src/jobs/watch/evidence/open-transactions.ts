/**
 * Finds the transactions that stay open after the change. A consumer with read_committed cannot read past
 * one.
 */
import { listOffsets, logPositions } from '../../../kafka/requests/partition-offsets.ts';
import type { Offsets } from '../../../model/cluster/partitions.ts';
import type { ConnectedScene, Snapshot } from './scene.ts';

export interface Backlog {
  /** The high watermarks after the change. Groups are not expected to read later records. */
  ends: Offsets;
  /** By partition name, where a transaction begins that has been open since then. */
  openTransactions: ReadonlyMap<string, number>;
}

/** @returns a function that looks which of the transactions are still open */
export function followOpenTransactions(
  { connections }: ConnectedScene,
  latestEnds: Offsets,
): (snapshot: Snapshot) => Promise<Backlog> {
  const ends = new Map(latestEnds);
  const openTransactions = new Map<string, number>();
  const unsettled = new Set(ends.keys());
  return async ({ brokers, partitions }) => {
    const wanted = [...unsettled].flatMap((name) => partitions.get(name) ?? []);
    const getEnd = () => logPositions.highWatermark;
    const stable = await listOffsets({ connections, brokers }, wanted, getEnd, 'read_committed');
    for (const [name, { offset }] of stable) {
      if (offset < ends.get(name)!.offset) {
        openTransactions.set(name, offset);
      } else {
        openTransactions.delete(name);
        unsettled.delete(name);
      }
    }
    return { ends, openTransactions };
  };
}
