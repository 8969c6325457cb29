import { openAdmin } from '../../../kafka/requests/admin.ts';
import { type Observation, pause } from '../../../kafka/workloads/observers/observation.ts';
import { type Cluster, listMembers } from '../../../model/cluster/cluster.ts';
import { type ReplicaSample, sampleReplicas } from './replicas.ts';

const replicasEveryMs = 500;
const requestTimeoutMs = 2_000;
const cpusEveryMs = 3_000;

export async function observeReplicas(
  { access }: Cluster,
  topic: string,
  { emit, signal }: Observation,
  onSample: (sample: ReplicaSample) => void,
): Promise<void> {
  await using admin = openAdmin(access, 'kafka-chaos-load-observer', { requestTimeoutMs });
  while (!signal.aborted) {
    const sample = await sampleReplicas(admin, topic).catch(() => undefined);
    // A broker that has just started may not know the topic yet.
    if (sample !== undefined && sample.brokers.length > 0 && !signal.aborted) {
      emit({ kind: 'load-replicas', brokers: sample.brokers });
      onSample(sample);
    }
    await pause(replicasEveryMs, signal);
  }
}

export async function observeBrokerCpus(cluster: Cluster, { emit, signal }: Observation): Promise<void> {
  const { cpus } = cluster;
  while (cpus !== undefined && !signal.aborted) {
    // Docker can take a second to answer.
    const nextTurn = pause(cpusEveryMs, signal);
    const readings = listMembers(cluster, 'broker').map((node) => cpus.getUsedMs(node));
    // A broker that is being replaced has no container.
    const usedMs = await Promise.all(readings).catch(() => undefined);
    if (usedMs !== undefined && !signal.aborted) emit({ kind: 'load-cpus', usedMs });
    await nextTurn;
  }
}
