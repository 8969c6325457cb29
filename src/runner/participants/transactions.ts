/** A producer that commits and aborts transactions. */
import { UsageError } from '../../base/errors.ts';
import { kafkajsTransactions } from '../../clients/kafkajs-producers.ts';
import { transactionsV2 } from '../../clients/transactions-v2.ts';
import { compareVersions } from '../../cluster/mode.ts';
import { startTransactions } from '../../workloads/transactions.ts';
import { transactionalId } from '../experiment/workload.ts';
import { asWriter, type ParticipantKind } from './participant.ts';
import { describeTarget } from './targets.ts';

export const transactions: ParticipantKind = {
  async start(scene, join) {
    const wanted = scene.experiment.workload.transactions;
    if (wanted === undefined) return;
    const { oneSend, version } = wanted;
    const { kafkaVersion } = scene.cluster;
    if (version === 2 && compareVersions(kafkaVersion, '4.0') < 0)
      throw new UsageError(`transaction protocol version 2 needs Kafka 4.0 or newer, not ${kafkaVersion}`);
    const { access, topic, ...perPartition } = describeTarget(scene);
    const connect = () =>
      (version === 2 ? transactionsV2 : kafkajsTransactions)({ access, topic, transactionalId, oneSend });
    join(asWriter(await startTransactions(scene.clock, { ...perPartition, ...wanted, connect })));
  },
};
