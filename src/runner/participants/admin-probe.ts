import { topicRequests } from '../../kafka/requests/topics.ts';
import { startAdminProbe } from '../../kafka/workloads/admin-probe.ts';
import { asWriter, type ParticipantKind } from './participant.ts';

/** The default of `default.api.timeout.ms` in Kafka's admin client. */
const apiTimeoutMs = 60_000;

/** An admin client that creates, describes and deletes topics. */
export const adminProbe: ParticipantKind = {
  measures: { part: 'admin', addedBy: 'workload.administer' },
  declare: ({ workload: { administer } }) =>
    administer && { describe: () => [`create and delete a topic every ${administer.intervalMs} ms`] },
  async start({ experiment, cluster, clock, record }, join) {
    const wanted = experiment.workload.administer;
    if (wanted === undefined) return;
    const { intervalMs, isSequential } = wanted;
    const connect = () =>
      topicRequests(cluster.access, 'kafka-chaos-admin-probe', isSequential ? apiTimeoutMs : undefined);
    const options = { intervalMs, ...(isSequential && { maxInFlight: 1 }), connect, record };
    join(asWriter(startAdminProbe(clock, options)));
  },
};
