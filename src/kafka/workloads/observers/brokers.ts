/**
 * Observes the brokers and the leaders of a watched cluster with five small requests a second, however many
 * brokers there are.
 */
import type { Access } from '../../../model/cluster/access.ts';
import type { BrokerAddress, Watched } from '../../../model/cluster/watched.ts';
import type { EventBody } from '../../../model/history/entry.ts';
import { openAdminsInTurn } from '../../requests/admins-in-turn.ts';
import { mergeLeadership } from '../../requests/merge-leadership.ts';
import { pause } from './observation.ts';

const pollMs = 200;
const requestTimeoutMs = 2_000;
/** Longer than a request may take. */
const silentAfterMs = 3_000;

/**
 * Asks one broker after the other until `signal` aborts. Emits an event whenever a broker or a leader
 * changes.
 */
export async function observeBrokers(
  access: Access,
  watched: Watched,
  emit: (event: EventBody) => void,
  signal: AbortSignal,
): Promise<void> {
  const admins = openAdminsInTurn(access, 'kafka-chaos-observer', { requestTimeoutMs });
  const findLeaderChanges = mergeLeadership();
  const findBrokerChanges = mergeBrokers(watched.brokers);
  /** Counted in polls, because a stall of this program is no silence of the cluster. */
  let unanswered = 0;
  let isSilent = false;
  try {
    while (!signal.aborted) {
      void admins.askNext(watched.topic).then((answer) => {
        if (answer === undefined || signal.aborted) return;
        const { server, state } = answer;
        if (isSilent) emit({ kind: 'brokers', what: 'answering' });
        [unanswered, isSilent] = [0, false];
        // With ZooKeeper, a broker that has just started knows no brokers and no topics. That says nothing
        // about the other brokers.
        if (state.brokers.length + state.partitions.length === 0 && watched.brokers.length > 1) return;
        watched.learn(state.brokers);
        for (const each of findBrokerChanges(server, state.brokers)) emit({ kind: 'brokers', ...each });
        for (const each of findLeaderChanges(server, state)) emit({ kind: 'leadership', ...each });
      });
      await pause(pollMs, signal);
      if (++unanswered > Math.max(silentAfterMs / pollMs, access.bootstrapServers.length) && !isSilent) {
        isSilent = true;
        emit({ kind: 'brokers', what: 'silent' });
      }
    }
  } finally {
    await admins.close();
  }
}

interface BrokerChange {
  what: 'left' | 'joined' | 'moved';
  broker: number;
}

/**
 * Returns a function that takes the list of one broker, and returns what is new. A broker that is cut off
 * keeps an old list, so only what has changed in a broker's own list counts.
 */
export function mergeBrokers(
  first: readonly BrokerAddress[],
): (reporter: string, brokers: readonly BrokerAddress[]) => BrokerChange[] {
  const byId = (brokers: readonly BrokerAddress[]) => new Map(brokers.map(({ id, server }) => [id, server]));
  const present = byId(first);
  const lastAddresses = byId(first);
  const reports = new Map(first.map(({ server }) => [server, byId(first)]));
  return (reporter, brokers) => {
    const [before, now] = [reports.get(reporter) ?? new Map(present), byId(brokers)];
    // A load balancer passes on the lists of different brokers, so a difference between two of them is no
    // change.
    if (![...lastAddresses.values(), ...now.values()].includes(reporter)) return [];
    reports.set(reporter, now);
    return [...new Set([...before.keys(), ...now.keys()])].flatMap((broker): BrokerChange[] => {
      const server = now.get(broker);
      if (server === before.get(broker) || server === present.get(broker)) return [];
      // After a restart, a broker lists itself a moment later than the other brokers do. They also report it
      // if it really leaves.
      if (server === undefined && present.get(broker) === reporter && present.size > 1) return [];
      const wasPresent = present.delete(broker);
      if (server === undefined) return [{ what: 'left', broker }];
      const hasMoved = (lastAddresses.get(broker) ?? server) !== server;
      present.set(broker, server);
      lastAddresses.set(broker, server);
      return [
        ...(wasPresent ? [] : [{ what: 'joined', broker } as const]),
        ...(hasMoved ? [{ what: 'moved', broker } as const] : []),
      ];
    });
  };
}
