import { openAdmin } from '../../kafka/requests/admin.ts';
import { connectNewClient } from '../../kafka/requests/new-client.ts';
import { startNewClients } from '../../kafka/workloads/new-clients.ts';
import { accessThrough } from '../../model/cluster/access.ts';
import { asWriter, type ParticipantKind } from './participant.ts';

/** Clients that connect for the first time during the run. */
export const newClients: ParticipantKind = {
  measures: { part: 'newClients', addedBy: 'workload.newClients' },
  declare: ({ workload: { newClients } }) =>
    newClients && { describe: () => [`start a new client every ${newClients.intervalMs} ms`] },
  async start({ experiment, cluster, topic, clock, record }, join) {
    const wanted = experiment.workload.newClients;
    if (wanted === undefined) return;
    const access = cluster.clientAccess;
    const { bootstrapServers } = access;
    const connect = (number: number) => {
      // Each client begins with another server, because real clients choose one at random.
      const first = number % bootstrapServers.length;
      const servers = [...bootstrapServers.slice(first), ...bootstrapServers.slice(0, first)];
      const admin = openAdmin(accessThrough(access, ...servers), 'kafka-chaos-new-client', {
        priority: 'probe',
      });
      return connectNewClient(admin, topic);
    };
    join(asWriter(startNewClients(clock, { ...wanted, connect, record })));
  },
};
