/** Deletes inputs that a stopped service has not read, as the retention does. They are not judged. */
import { sendRequest } from '../../../../kafka/requests/apis.ts';
import { readCleanupPolicy } from '../../../../kafka/requests/configuration.ts';
import { findLeaders } from '../../../../kafka/requests/log-requests.ts';
import { requestTimeoutMs } from '../../../../kafka/requests/request.ts';
import { namePartition } from '../../../../model/cluster/partitions.ts';
import { cannotBeUndone, topicFault } from './topic-damage.ts';

const highWatermark = -1n;

export const expireInputs = topicFault({
  kind: 'expire-inputs',
  summary: "deletes the input records up to and beyond the service's committed offsets; cannot be undone",
  isMomentary: true,
  async damage({ input, topics }, { admin }) {
    const policies = await Promise.all(input.map((name) => readCleanupPolicy(admin, name)));
    const reason = policies.includes('compact')
      ? 'Kafka deletes no records from the beginning of a compacted topic'
      : topics.explainUndeletable();
    if (reason !== undefined) return { unchecked: 'offsets that are out of range', reason };
    const starts: Record<string, number> = {};
    return {
      effect: 'the input topics begin after the committed offsets',
      async apply() {
        await topics.writeUnjudged();
        const leaders = await Promise.all(input.map((name) => findLeaders(admin, name)));
        for (const { server, topic, partition } of leaders.flat()) {
          const wanted = [
            { name: topic, partitions: [{ partitionIndex: partition, offset: highWatermark }] },
          ];
          const response = await admin.connections.send(server, (connection) =>
            sendRequest(connection, 'DeleteRecords', wanted, requestTimeoutMs),
          );
          const { lowWatermark } = response.topics[0]!.partitions[0]!;
          starts[`${namePartition(topic, partition)} begins at`] = Number(lowWatermark);
        }
        await topics.reopen();
      },
      proveEffect: async () => starts,
      ...cannotBeUndone,
    };
  },
});
