/**
 * Finds the times in which the watch could not reach a leader that was running. Clients with other
 * credentials or in another network may have been served. Times are in ns since the run began.
 */
import { nameBroker } from '../../../model/cluster/watched.ts';
import type { Silence } from '../events.ts';
import type { ObserverContext, Snapshot } from './context.ts';
import type { Probed } from './stalls.ts';

interface BlindSpot {
  reason: string;
  fromNs: number;
  toNs: number;
}

/** Outdated metadata can make a dead broker look alive for a moment. */
const shortestNs = 3e9;
/** After a real outage of all brokers, the metadata shows elections within this time. */
const electedWithinNs = 10e9;

export function trackBlindSpots({ clock, emit }: ObserverContext) {
  const spots: BlindSpot[] = [];
  /** By reason. */
  let open = new Map<string, BlindSpot>();
  /** The times in which no broker responded, each with the leader epochs before and after. */
  const blackouts: (BlindSpot & { before: string; after?: string })[] = [];

  const followBlackout = (
    { askedNs, brokers }: Snapshot,
    silent: ReadonlyMap<number, Silence>,
    epochs: string,
  ): void => {
    const [last, nowNs] = [blackouts.at(-1), clock.now()];
    // A single broker can freeze without an election.
    if (brokers.size > 1 && brokers.keys().every((id) => silent.has(id))) {
      const reason = 'no broker responded to this machine, but Kafka elected no new leader';
      if (last !== undefined && last.after === undefined) last.toNs = nowNs;
      else blackouts.push({ reason, fromNs: nowNs, toNs: nowNs, before: epochs });
    } else if (last !== undefined && askedNs > last.toNs) {
      if (last.after === undefined || askedNs < last.toNs + electedWithinNs) last.after = epochs;
    }
  };

  return {
    /** Is called regularly. */
    add(snapshot: Snapshot, silent: ReadonlyMap<number, Silence>, probed: readonly Probed[]): void {
      const nowNs = clock.now();
      const previous = open;
      open = new Map();
      for (const [broker, silence] of silent) {
        const reason = explainSilence(broker, silence, probed);
        if (reason === undefined) continue;
        const spot = previous.get(reason) ?? { reason, fromNs: nowNs, toNs: nowNs };
        if (!previous.has(reason)) spots.push(spot);
        spot.toNs = nowNs;
        open.set(reason, spot);
      }
      followBlackout(snapshot, silent, probed.map(({ partition }) => partition.leaderEpoch).join());
    },
    conclude(): void {
      for (const { reason, fromNs, toNs } of [
        ...spots,
        ...blackouts.filter(({ before, after }) => before === after),
      ])
        if (toNs - fromNs >= shortestNs) emit({ kind: 'blind-spot', reason, fromNs, toNs });
    },
  };
}

/** @returns undefined if the broker may be down, or the probe does not need it */
function explainSilence(
  broker: number,
  { refusal, noticedNs }: Silence,
  probed: readonly Probed[],
): string | undefined {
  const isLeader = probed.some(({ partition }) => partition.leader === broker);
  // Without any connection, the watch does not learn who has become the leader.
  if (refusal !== undefined && (isLeader || probed.every(({ isStalled }) => isStalled)))
    return `${nameBroker(broker)} ${refusal}`;
  const isReplicating = probed.some(
    ({ partition, acknowledgedNs, isStalled }) =>
      partition.isr.includes(broker) && !isStalled && acknowledgedNs > noticedNs,
  );
  return isLeader && isReplicating
    ? `${nameBroker(broker)} kept replicating, but did not respond to this machine`
    : undefined;
}
