/**
 * Checks that no broker was stopped while another one with replicas of the same partitions was still out of
 * sync. With little data, the outage that this causes is short. With real data, it lasts as long as catching
 * up does.
 */

import type { Partition } from '../../../model/cluster/partitions.ts';
import { nameBroker } from '../../../model/cluster/watched.ts';
import type { PolledState } from '../../../model/history/cluster-state.ts';
import type { Entry } from '../../../model/history/entry.ts';
import type { Silence } from '../events.ts';
import type { EvidenceContext } from './context.ts';

/** A time in which a broker was down, or had replicas out of sync. Times are in ns since the run began. */
interface Absence {
  broker: number;
  fromNs: number;
  /** When all its replicas were back in sync. */
  toNs?: number;
  /** False if the broker only lagged or was slow. */
  wasStopped: boolean;
  /** False if it was only silent, which may be the fault of the network between it and this machine. */
  isInMetadata: boolean;
  /** Whether it had replicas of the partitions that count. */
  hadReplicas: boolean;
  /** Earlier absences that had not ended, of brokers with which it shares a partition. */
  overlaps: Set<Absence>;
}

interface Restarts {
  absences: readonly Absence[];
  add(snapshot: PolledState, silent: ReadonlyMap<number, Silence>): void;
  notice(entry: Entry): void;
  conclude(): void;
}

/** @param counts whether the partition is one of those that the procedure must keep safe */
export function trackRestarts(
  { report, isWaived }: EvidenceContext,
  counts: (partition: Partition) => boolean,
): Restarts {
  const absences: Absence[] = [];
  const open = new Map<number, Absence>();
  /** By partition, the replicas that have been in sync. The new replicas of a reassignment have not. */
  const wereInSync = new Map<string, number[]>();
  const seen = new Set<number>();
  /** Brokers that have left since the last snapshot, which may be too late to show it. */
  const left = new Set<number>();

  return {
    absences,
    notice(entry) {
      if (entry.kind === 'brokers' && entry.what === 'left') left.add(entry.broker!);
    },
    add({ askedNs, brokers, partitions }, silent) {
      for (const id of Iterator.from(brokers.keys())) seen.add(id);
      // A snapshot from before a broker's silence may show its predecessor out of sync, although the script
      // has waited.
      const isDown = (id: number) => {
        const { noticedNs = Infinity, hasJoinedIsr } = silent.get(id) ?? {};
        return !brokers.has(id) || (noticedNs <= askedNs && !hasJoinedIsr);
      };
      const holders = new Set<number>();
      const outOfIsr = new Set<number>();
      /** The brokers that are missing in the same partition, by their ids as text. */
      const missingTogether = new Map<string, number[]>();
      for (const { name, replicas, isr } of partitions.values().filter(counts)) {
        const before = wereInSync.get(name) ?? [];
        const known = replicas.filter((id) => before.includes(id) || (isr.includes(id) && !isDown(id)));
        wereInSync.set(name, known);
        for (const id of replicas) holders.add(id);
        for (const id of known) if (!isr.includes(id)) outOfIsr.add(id);
        const missing = known.filter((id) => !isr.includes(id) || isDown(id));
        if (missing.length > 1) missingTogether.set(missing.join(), missing);
      }

      for (const broker of seen) {
        const silence = silent.get(broker);
        const absence = open.get(broker);
        if (isDown(broker) || outOfIsr.has(broker)) {
          const fromNs = silence === undefined || silence.hasJoinedIsr ? askedNs : silence.sinceNs;
          const first = { broker, fromNs, wasStopped: false, hadReplicas: holders.has(broker) };
          const present = absence ?? { ...first, isInMetadata: false, overlaps: new Set<Absence>() };
          if (absence === undefined) absences.push(present);
          open.set(broker, present);
          present.wasStopped ||=
            !brokers.has(broker) || left.has(broker) || (silence?.isClosed === true && outOfIsr.has(broker));
          present.isInMetadata ||= present.wasStopped || outOfIsr.has(broker);
        } else if (absence !== undefined) {
          absence.toNs = askedNs;
          open.delete(broker);
        }
      }
      left.clear();
      for (const missing of missingTogether.values()) {
        const inOrder = missing.flatMap((id) => open.get(id) ?? []).sort((a, b) => a.fromNs - b.fromNs);
        for (const [i, later] of inOrder.entries())
          for (const earlier of inOrder.slice(0, i)) later.overlaps.add(earlier);
      }
    },
    conclude() {
      const stops = absences.filter(({ wasStopped }) => wasStopped).sort((a, b) => a.fromNs - b.fromNs);
      const unsafe = stops.flatMap((stop) =>
        [...stop.overlaps]
          .filter(({ isInMetadata }) => isInMetadata)
          .slice(-1)
          .map((each) => describe(stop, each)),
      );
      const state = isWaived('overlapping-restarts') ? 'noted' : 'broken';
      for (const text of unsafe) report({ statement: 'safe-restarts', state, text });
      if (unsafe.length > 0) return;
      const text = stops.length > 1 ? 'no broker was stopped too early' : '';
      report({ statement: 'safe-restarts', state: 'proved', text });
    },
  };
}

function describe(stop: Absence, previous: Absence): string {
  const [stopped, other] = [stop.broker, previous.broker].map(nameBroker);
  if (previous.toNs === undefined) return `${stopped} was stopped while ${other} was out of sync`;
  const seconds = Math.max(1, Math.round((previous.toNs - stop.fromNs) / 1e9));
  return `${stopped} was stopped ${seconds} s before ${other} was back in sync`;
}
