/** What the stand-in for the operator does after an edit of the Kafka or of a node pool. */
import { isDeepStrictEqual } from 'node:util';
import { openAdmin } from '../../../../src/kafka/requests/admin.ts';
import { alterConfig } from '../../../../src/kafka/requests/configuration.ts';
import { fetchClusterState } from '../../../../src/kafka/requests/partitions.ts';
import type { Resource } from '../kubectl.ts';
import type { Namespace } from '../namespace.ts';
import type { Strimzi } from './look-alike.ts';
import { cluster } from './node-pool.ts';

const patch = (namespace: Namespace, name: string, fields: Resource): Promise<string> =>
  namespace.run('patch', name, '--type=merge', '--patch', JSON.stringify(fields));

const isReconciled = ({ metadata, status }: Resource): boolean =>
  metadata.generation === status.observedGeneration;

export async function writeStatus(namespace: Namespace, resource: Resource, fields: Resource): Promise<void> {
  const { kind, metadata, status } = resource;
  if (isReconciled(resource) && isDeepStrictEqual(status, { ...status, ...fields })) return;
  // The definitions have no subresource for the status, so this patch makes a new generation.
  const observedGeneration = metadata.generation + 1;
  await patch(namespace, `${kind.toLowerCase()}/${metadata.name}`, {
    status: { ...fields, observedGeneration },
  });
}

/** Applies `spec.kafka.config` to each broker without a restart, and scales pools to zero. */
export async function reconcileSpecs(namespace: Namespace, { access }: Strimzi): Promise<void> {
  await using admin = openAdmin(access, 'operator-stand-in');
  const readState = () => admin.connections.sendToAny(fetchClusterState);
  const kafka = await namespace.get(`kafka/${cluster}`);
  const conditions: Resource[] = [{ type: 'Ready', status: 'True' }];
  for (const pool of await namespace.list('kafkanodepools')) {
    const { metadata, spec, status } = pool;
    if (spec?.replicas !== 0 || status.nodeIds.length === 0) continue;
    const { partitions } = await readState();
    if (partitions.values().some(({ replicas }) => replicas.some((id) => status.nodeIds.includes(id)))) {
      const message = `Reverting scale-down of ${metadata.name}`;
      conditions.push({ type: 'Warning', status: 'True', reason: 'ScaleDownPreventionCheck', message });
      await writeStatus(namespace, pool, {});
    } else {
      await patch(namespace, `strimzipodset/${cluster}-${metadata.name}`, { spec: { pods: [] } });
      await namespace.run('scale', `statefulset/${cluster}-${metadata.name}`, '--replicas=0');
      await writeStatus(namespace, pool, { nodeIds: [] });
    }
  }
  const config = Object.entries(kafka.spec.kafka.config ?? {}).map(([key, value]) => [key, String(value)]);
  if (!isReconciled(kafka) && config.length > 0)
    for (const broker of (await readState()).brokers.keys())
      await alterConfig(admin, { broker }, Object.fromEntries(config));
  await writeStatus(namespace, kafka, { conditions });
}
