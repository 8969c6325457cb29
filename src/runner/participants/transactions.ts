import { UsageError } from '../../base/errors.ts';
import { kafkajsTransactions } from '../../kafka/clients/kafkajs-producers.ts';
import { transactionsV2 } from '../../kafka/clients/transactions-v2.ts';
import { startTransactions } from '../../kafka/workloads/transactions.ts';
import { transactionalId } from '../experiment/workload.ts';
import { explainMissingTransactions } from '../suite/client-protocols.ts';
import { asWriter, type ParticipantKind } from './participant.ts';
import { describeTarget } from './targets.ts';

/** A producer that commits and aborts transactions. */
export const transactions: ParticipantKind = {
  declare: ({ workload: { transactions } }) =>
    transactions && { describe: () => [`begin a transaction every ${transactions.intervalMs} ms`] },
  async start(scene, join) {
    const wanted = scene.experiment.workload.transactions;
    if (wanted === undefined) return;
    const { oneSend, version } = wanted;
    // The plan does not know the version of the user's own image.
    const obstacle = explainMissingTransactions(scene.experiment.workload, scene.cluster.kafkaVersion);
    if (obstacle !== undefined) throw new UsageError(obstacle);
    const { access, topic, ...perPartition } = describeTarget(scene);
    const connect = () =>
      (version === 2 ? transactionsV2 : kafkajsTransactions)({ access, topic, transactionalId, oneSend });
    join(asWriter(await startTransactions(scene.clock, { ...perPartition, ...wanted, connect })));
  },
};
