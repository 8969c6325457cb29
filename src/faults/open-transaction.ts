/** Keeps a transaction open across other faults, as Kafka Streams and Flink do between two commits. */
import { z } from 'zod';
import { UsageError } from '../base/errors.ts';
import { unlessAborted } from '../base/promises.ts';
import { defineFault } from './fault.ts';

export const openTransaction = defineFault({
  kind: 'open-transaction',
  summary:
    'writes to a new topic in a transaction, in a cluster with a past (workload.past); healed by committing it within 60 s',
  target: 'cluster',
  leavesTraces: true,
  needs: [],
  needsPast: true,
  sparesService: () => true,
  explainHarm: () => 'it needs a past, which changes the settings of all brokers',
  parameters: z.strictObject({
    replicas: z
      .int()
      .positive()
      .default(3)
      .describe('the replication factor of the topic, which has a partition for each broker'),
  }),
  async inject({ past, signal }, _, { replicas }) {
    if (past === undefined)
      throw new UsageError('open-transaction works only in an experiment with workload.past');
    const { topic, commit } = await unlessAborted(past.openTransaction(replicas), signal);
    return {
      evidence: { topic },
      // The commit may need a node or a link that another fault has just given back.
      undo: async () => {},
      async awaitHealed() {
        await unlessAborted(commit(), signal);
        return { committed: true };
      },
    };
  },
});
