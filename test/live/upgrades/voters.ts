/** Counts the controllers that could decide, while something happens to a quorum. */

import { setTimeout as sleep } from 'node:timers/promises';
import { describeQuorumV0 } from '@platformatic/kafka/apis';
import { isServing } from '../../../src/model/cluster/process-life.ts';
import type { Node } from '../../../src/model/cluster/topology.ts';
import { eventually, type LiveScene } from '../scene.ts';

const intervalMs = 100;
const log = { topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] };

/**
 * A controller counts if it answers and has the metadata log of the leader. One that restarts, or is new,
 * counts again only when the leader has seen its log.
 * @returns when all three serve; `stop` returns each count with its time in ms, whenever it changed, and the
 *   number of samples
 */
export async function countVoters({ cluster, admin }: LiveScene) {
  const end = new AbortController();
  const complete = new Set<Node>();
  const counts: { atMs: number; serving: string[] }[] = [];
  let samples = 0;
  const controllers = cluster.topology.nodes.filter(({ roles }) => roles.includes('controller'));
  const startMs = performance.now();
  const sample = async () => {
    const [answers, quorum] = await Promise.all([
      Promise.all(controllers.map((node) => isServing(cluster, node).catch(() => false))),
      admin.connections.sendToAny((each) => describeQuorumV0.api.async(each, [log])).catch(() => undefined),
    ]);
    const { leaderId, currentVoters = [] } = quorum?.topics[0]?.partitions[0] ?? {};
    const endOf = (id?: number) =>
      Number(currentVoters.find(({ replicaId }) => replicaId === id)?.logEndOffset ?? -1);
    for (const [index, node] of controllers.entries()) {
      if (!answers[index]) complete.delete(node);
      else if (endOf(node.id) > 0 && endOf(leaderId) - endOf(node.id) <= 2) complete.add(node);
    }
    const serving = controllers.filter((node) => complete.has(node)).map(({ name }) => name);
    samples += 1;
    if (serving.join() !== counts.at(-1)?.serving.join())
      counts.push({ atMs: Math.round(performance.now() - startMs), serving });
  };
  const sampling = (async () => {
    while (!end.signal.aborted) {
      await sample();
      await sleep(intervalMs);
    }
  })();
  const awaitAll = () => eventually('three voters serve', async () => counts.at(-1)?.serving.length === 3);
  await awaitAll();
  return {
    /** Waits until three serve again. */
    async stop() {
      await awaitAll();
      end.abort();
      await sampling;
      return { samples, counts: counts.slice(counts.findIndex(({ serving }) => serving.length === 3)) };
    },
  };
}
