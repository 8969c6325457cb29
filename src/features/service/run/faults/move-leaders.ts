import type { Admin } from '../../../../kafka/requests/admin.ts';
import { electPreferred, reassign } from '../../../../kafka/requests/administration.ts';
import { cannotBeUndone, topicFault } from './topic-damage.ts';

interface Move {
  topic: string;
  partition: number;
  /** The same replicas as before, the new leader first. */
  replicas: number[];
}

/** Gives each partition of a service another leader, as a tool that balances the cluster does. */
export const moveLeaders = topicFault({
  kind: 'move-leaders',
  summary: 'makes the next replica the leader of each partition of the service; needs no healing',
  isMomentary: true,
  async damage({ input, output }, { admin }) {
    const topics = [...new Set([...input, ...output])];
    const moves = (await Promise.all(topics.map((topic) => planMoves(admin, topic)))).flat();
    const hasMoved = async ({ topic, partition, replicas }: Move): Promise<boolean> => {
      const { partitions } = await admin.topicState(topic);
      if (partitions.some((each) => each.partition === partition && each.leader === replicas[0])) return true;
      // Kafka refuses the election until it has applied the new order.
      await electPreferred(admin, topic, partition).catch(() => {});
      return false;
    };
    return {
      effect: `${moves.length} partitions have another leader`,
      async apply() {
        for (const { topic, partition, replicas } of moves) await reassign(admin, topic, partition, replicas);
      },
      proveEffect: async () =>
        (await Array.fromAsync(moves, hasMoved)).every(Boolean) ? { moved: moves.length } : undefined,
      ...cannotBeUndone,
    };
  },
});

async function planMoves(admin: Admin, topic: string): Promise<Move[]> {
  const { partitions } = await admin.topicState(topic);
  return partitions
    .filter(({ replicas }) => replicas.length > 1)
    .map(({ partition, leader, replicas }) => {
      const next = replicas.indexOf(leader ?? -1) + 1;
      return { topic, partition, replicas: [...replicas.slice(next), ...replicas.slice(0, next)] };
    });
}
