/**
 * Polls the metadata of all partitions: often while something happens, and otherwise as seldom as the size of
 * the cluster demands.
 */
import { waitUntil } from '../../../base/promises.ts';
import { fetchClusterState } from '../../../kafka/requests/partitions.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import { type ClusterState, hasTopicId, isSameTopic } from '../../../model/cluster/partitions.ts';
import type { Entry } from '../../../model/history/entry.ts';
import type { ConnectedContext, SeenPartition, Snapshot } from './context.ts';

const shortestPauseMs = 200;
/** Other partitions follow the first one that changes. */
const hurryForMs = 2_000;

/**
 * A response has about 42 bytes for each partition. Up to 3,300 partitions, the calm pause keeps that below
 * 30 KB/s.
 */
const choosePausesMs = (partitions: number): { calm: number; hurried: number } => ({
  calm: Math.min(5_000, Math.max(shortestPauseMs, 1.5 * partitions)),
  hurried: Math.min(2_000, Math.max(shortestPauseMs, partitions / 10)),
});

export interface Snapshots {
  latest(): Snapshot;
  /** The time between two snapshots of a calm cluster. An outage that is shorter can be missed. */
  getResolutionMs(): number;
  /** Makes the next snapshots come sooner. */
  hurry(): void;
  notice(entry: Entry): void;
  /** Polls until the signal aborts. @param isSilent whether a broker has stopped answering */
  follow(isSilent: (broker: number) => boolean, onSnapshot: (snapshot: Snapshot) => void): Promise<void>;
}

/** Returns with the first snapshot. @throws Error if no broker answers */
export async function takeSnapshots({ connections, clock, signal }: ConnectedContext): Promise<Snapshots> {
  let latest = merge(undefined, clock.now(), await connections.sendToAny(fetchClusterState));
  let hurryUntilNs = 0;
  let fastestRequestMs = (clock.now() - latest.askedNs) / 1e6;
  /** A fenced broker may still answer, with old metadata. */
  const fenced = new Set<number>();
  /**
   * Brokers that have left an ISR or failed to answer, and may be shutting down. By the time such a broker
   * counts as silent, a snapshot must show its successors, or its partitions would seem unavailable.
   */
  const doubted = new Set<number>();
  const hurry = () => {
    hurryUntilNs = clock.now() + hurryForMs * 1e6;
  };

  /** It stays with one broker, because brokers learn of a change at different times. */
  let asked: number | undefined;
  const ask = async (isSilent: (broker: number) => boolean): Promise<ClusterState | undefined> => {
    const listBest = (): number[] => {
      const usable = [...latest.brokers.keys()].filter((id) => !isSilent(id) && !fenced.has(id));
      const trusted = usable.filter((id) => !doubted.has(id));
      return trusted.length > 0 ? trusted : usable;
    };
    if (asked === undefined || !listBest().includes(asked)) asked = listBest()[0];
    const broker = asked;
    if (broker === undefined) return await connections.sendToAny(fetchClusterState).catch(() => undefined);
    let isOver = false;
    const givenUp = waitUntil(async () => isOver || !listBest().includes(broker), {
      atMostMs: Infinity,
      signal,
    });
    const answer = connections.send(latest.brokers.get(broker)!, fetchClusterState);
    const state = await Promise.race([answer, givenUp.then(() => undefined)]).catch(() => undefined);
    isOver = true;
    if (state === undefined) doubted.add(broker);
    return state;
  };

  return {
    latest: () => latest,
    getResolutionMs: () => choosePausesMs(latest.partitions.size).calm + fastestRequestMs,
    hurry,
    notice(entry) {
      if (entry.type !== 'event' || (entry.kind !== 'brokers' && entry.kind !== 'leadership')) return;
      if (entry.kind === 'brokers' && entry.what === 'left') fenced.add(entry.broker!);
      if (entry.kind === 'brokers' && entry.what === 'joined') fenced.delete(entry.broker!);
      if (entry.kind === 'leadership') {
        for (const id of entry.replicas ?? []) doubted.add(id);
        for (const id of entry.isr) doubted.delete(id);
      }
      hurry();
    },
    async follow(isSilent, onSnapshot) {
      while (!signal.aborted) {
        const { calm, hurried } = choosePausesMs(latest.partitions.size);
        await pause(hurried, signal);
        const isHurried = async () => signal.aborted || clock.now() < hurryUntilNs;
        await waitUntil(isHurried, { atMostMs: calm - hurried });
        const askedNs = clock.now();
        const state = signal.aborted ? undefined : await ask(isSilent);
        // With ZooKeeper, a broker that has just started knows no brokers and no topics.
        if (state === undefined || state.brokers.size === 0) {
          hurry();
          continue;
        }
        fastestRequestMs = Math.min(fastestRequestMs, (clock.now() - askedNs) / 1e6);
        latest = merge(latest, askedNs, state);
        onSnapshot(latest);
      }
    },
  };
}

/**
 * Without topic ids, only a leader epoch that stays lower shows that a topic was deleted and created again
 * between two snapshots.
 */
const recreatedAfterNs = 5e9;

/** Keeps what is known of a partition if the broker reports an older leader epoch. */
export function merge(previous: Snapshot | undefined, askedNs: number, state: ClusterState): Snapshot {
  const partitions = new Map<string, SeenPartition>();
  for (const now of state.partitions.values()) {
    const known = previous?.partitions.get(now.name);
    const before = isSameTopic(known?.topicId, now.topicId) ? known : undefined;
    const movedNs =
      before === undefined ? -Infinity : before.leader === now.leader ? before.movedNs : askedNs;
    const isOlder = before !== undefined && now.leaderEpoch < before.leaderEpoch;
    const olderSinceNs = before?.olderSinceNs ?? askedNs;
    const isRecreated = !hasTopicId(now.topicId) && askedNs - olderSinceNs > recreatedAfterNs;
    partitions.set(now.name, isOlder && !isRecreated ? { ...before, olderSinceNs } : { ...now, movedNs });
  }
  return { askedNs, brokers: state.brokers, partitions };
}
