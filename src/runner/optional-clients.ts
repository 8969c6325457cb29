/** Starts the clients that only some experiments have: transactions, the admin probe, new clients, and the user's application. */
import { join } from 'node:path';
import { UsageError } from '../base/errors.ts';
import { kafkajsTransactions } from '../clients/kafkajs-producers.ts';
import { transactionsV2 } from '../clients/transactions-v2.ts';
import { accessThrough } from '../cluster/access.ts';
import { compareVersions } from '../cluster/mode.ts';
import type { FaultContext } from '../faults/fault.ts';
import type { RunClock } from '../history/clock.ts';
import type { Entry } from '../history/entry.ts';
import { openAdmin } from '../kafka/admin.ts';
import { connectNewClient } from '../kafka/new-client.ts';
import { topicRequests } from '../kafka/topics.ts';
import { startAdminProbe } from '../workloads/admin-probe.ts';
import { startApp } from '../workloads/app.ts';
import { startNewClients } from '../workloads/new-clients.ts';
import { startTransactions, type TransactionsOptions } from '../workloads/transactions.ts';
import type { Workload } from './workload.ts';

export interface ClientsContext extends FaultContext {
  clock: RunClock;
  /** The consumer group of the run. */
  group: string;
  /** For the log of the user's application. */
  logFolder: string;
  record(entry: Entry): void;
}

/** It also identifies the transaction coordinator. */
export const transactionalId = 'kafka-chaos';

export async function startOptionalClients(
  { cluster, clock, topic, record, signal, logFolder }: ClientsContext,
  workload: Workload,
  perPartition: Pick<TransactionsOptions, 'partitions' | 'brokerAt' | 'record'>,
  addWriter: (writer: { stop(): Promise<void> }) => void,
): Promise<void> {
  const { clientAccess: access } = cluster;
  const { bootstrapServers } = access;
  if (workload.transactions !== undefined) {
    const { oneSend, version } = workload.transactions;
    if (version === 2 && compareVersions(cluster.kafkaVersion, '4.0') < 0)
      throw new UsageError(
        `transaction protocol version 2 needs Kafka 4.0 or newer, not ${cluster.kafkaVersion}`,
      );
    const connect = () =>
      (version === 2 ? transactionsV2 : kafkajsTransactions)({ access, topic, transactionalId, oneSend });
    addWriter(await startTransactions(clock, { ...perPartition, ...workload.transactions, connect }));
  }

  if (workload.administer !== undefined) {
    const connect = () => topicRequests(cluster.access, 'kafka-chaos-admin-probe');
    addWriter(startAdminProbe(clock, { ...workload.administer, connect, record }));
  }

  if (workload.newClients !== undefined) {
    const connect = (number: number) => {
      // Each client begins with another server, because real clients choose one at random.
      const first = number % bootstrapServers.length;
      const servers = [...bootstrapServers.slice(first), ...bootstrapServers.slice(0, first)];
      return connectNewClient(openAdmin(accessThrough(access, ...servers), 'kafka-chaos-new-client'), topic);
    };
    addWriter(startNewClients(clock, { ...workload.newClients, connect, record }));
  }

  if (workload.app !== undefined) {
    const logFile = join(logFolder, 'app.log');
    addWriter(await startApp(clock, { ...workload.app, access, logFile, record, signal }));
  }
}
