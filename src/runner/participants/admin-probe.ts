/** An admin client that creates, describes and deletes topics. */
import { topicRequests } from '../../kafka/requests/topics.ts';
import { startAdminProbe } from '../../kafka/workloads/admin-probe.ts';
import { asWriter, type ParticipantKind } from './participant.ts';

export const adminProbe: ParticipantKind = {
  measures: { part: 'admin', addedBy: 'workload.administer' },
  declare: ({ workload: { administer } }) =>
    administer && { describe: () => [`create and delete a topic every ${administer.intervalMs} ms`] },
  async start({ experiment, cluster, clock, record }, join) {
    const wanted = experiment.workload.administer;
    if (wanted === undefined) return;
    const connect = () => topicRequests(cluster.access, 'kafka-chaos-admin-probe');
    join(asWriter(startAdminProbe(clock, { ...wanted, connect, record })));
  },
};
