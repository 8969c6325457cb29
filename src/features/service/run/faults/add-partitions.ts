/**
 * Adds partitions to the topics of a service, as an operator does to scale it. The output topics grow too,
 * because some services write to the partition with the number of their input.
 */
import { addPartitions as createPartitions } from '../../../../kafka/requests/topics.ts';
import { cannotBeUndone, topicFault } from './topic-damage.ts';

const maxAdded = 3;

export const addPartitions = topicFault({
  kind: 'add-partitions',
  summary: `adds up to ${maxAdded} partitions to each topic of the service, and moves some keys there; cannot be undone`,
  isMomentary: true,
  async damage({ input, output, topics }, { admin }) {
    const names = (await topics.canGrow()) ? new Set([...input, ...output]) : [];
    const sizes: Record<string, number> = {};
    return {
      effect: 'each new partition has a leader',
      async apply() {
        for (const name of names) {
          const { partitions } = await admin.topicState(name);
          const replicas = partitions.slice(0, maxAdded).map((each) => [...each.replicas]);
          await createPartitions(admin.connections, name, partitions.length, replicas);
          sizes[name] = partitions.length + replicas.length;
        }
      },
      async proveEffect() {
        if (!(await topics.useNewPartitions(sizes))) return undefined;
        return Object.fromEntries(Object.entries(sizes).map(([name, size]) => [`${name} partitions`, size]));
      },
      ...cannotBeUndone,
    };
  },
});
