/**
 * Finds brokers that stopped without a controlled shutdown. In a controlled shutdown, a broker leaves its
 * ISRs while it still answers. A killed broker stays in them until its session expires. That outage can be
 * within the limit, but with real data, the broker then recovers its logs for a long time.
 */

import type { Partition } from '../../../model/cluster/partitions.ts';
import { nameBroker } from '../../../model/cluster/watched.ts';
import type { PolledState } from '../../../model/history/cluster-state.ts';
import type { Silence } from '../events.ts';
import type { EvidenceContext } from './context.ts';

/** Longer than the metadata lags behind a controlled shutdown, and shorter than a broker's session. */
const deadAfterNs = 1.5e9;

interface UncleanStops {
  add(snapshot: PolledState, silent: ReadonlyMap<number, Silence>): void;
  /** Takes an acknowledged write with acks=all. */
  addWrite(partition: string, invokedNs: number): void;
}

/** @param counts whether the partition is one of those that the procedure must keep safe */
export function trackUncleanStops(
  { report, isWaived }: EvidenceContext,
  counts: (partition: Partition) => boolean,
): UncleanStops {
  const writtenNs = new Map<string, number>();
  /** The brokers that have been in an ISR without a sign of life. */
  const dead = new Set<number>();

  const reportStop = (broker: number): void =>
    report({
      statement: 'clean-stops',
      state: isWaived('unclean-stops') ? 'noted' : 'broken',
      text: `${nameBroker(broker)} stopped without a controlled shutdown: it no longer responded, but was still in the ISR`,
    });

  /** A broker that only this machine cannot reach, such as a pod that is not ready, still replicates. */
  const findLastSignNs = ({ sinceNs }: Silence, partitions: readonly Partition[]): number =>
    partitions.reduce((lastNs, { name }) => Math.max(lastNs, writtenNs.get(name) ?? 0), sinceNs);

  return {
    addWrite: (partition, invokedNs) => void writtenNs.set(partition, invokedNs),
    add({ askedNs, brokers, partitions }, silent) {
      for (const broker of dead.union(silent)) {
        // The last member of an ISR stays in it after a controlled shutdown, too.
        const shared = [...partitions.values()].filter(({ isr }) => isr.length > 1 && isr.includes(broker));
        const silence = silent.get(broker);
        if (!brokers.has(broker) || !shared.some(counts)) {
          if (dead.delete(broker)) reportStop(broker);
        } else if (silence === undefined || silence.hasJoinedIsr || silence.refusal !== undefined)
          dead.delete(broker);
        else if (askedNs - findLastSignNs(silence, shared) > deadAfterNs) dead.add(broker);
      }
    },
  };
}
