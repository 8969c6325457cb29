import { fetchMetadata } from '../../../../kafka/requests/request.ts';
import { listMembers } from '../../../../model/cluster/cluster.ts';
import { commands, fillIn } from '../../model/commands.ts';
import { waitUntilInSync } from '../rolling-restart.ts';
import { runCommand } from '../tools.ts';
import type { UpgradeContext } from '../upgrade-context.ts';
import { addressOf, type Replacement, runRecorded, startSpare, waitFor } from './parts.ts';

/** The new broker gets every replica of the dead one. */
export async function replaceBroker(context: UpgradeContext, { dead, spare }: Replacement): Promise<void> {
  const { admin, cluster, recordAction } = context;
  // One of the first controllers or ZooKeeper servers may have been replaced before.
  const voters = listMembers(cluster, cluster.topology.mode === 'zk' ? 'zookeeper' : 'controller');
  await startSpare(context, spare, { voters });
  const { topics } = await admin.connections.sendToAny((connection) => fetchMetadata(connection, null));
  const partitions = topics.flatMap(({ name: topic, partitions }) =>
    partitions
      .filter(({ replicaNodes }) => replicaNodes.includes(dead.id))
      .map(({ partitionIndex: partition, replicaNodes }) => ({
        topic,
        partition,
        replicas: replicaNodes.map((id) => (id === dead.id ? spare.id : id)),
      })),
  );
  const values = { 'HOST:9092': addressOf(context, spare, 'replication') };
  const files = { 'replicas.json': JSON.stringify({ version: 1, partitions }) };
  await runRecorded(
    context,
    spare,
    `${partitions.length} replicas are reassigned to ${spare.name}; the reassignment file lists every partition of ${dead.name}, such as ${JSON.stringify({ version: 1, partitions: partitions.slice(0, 1) })}`,
    commands.moveReplicas,
    values,
    files,
  );
  const isMoved = async () =>
    !/still in progress/.test(await runCommand(context, spare, commands.verifyReplicas, values, files));
  await waitFor(context, `the replicas did not move to ${spare.name}`, isMoved);
  await waitUntilInSync(context, `the replicas moved to ${spare.name}`);
  recordAction({
    what: 'replace',
    detail: `the reassigned replicas are on ${spare.name} and in sync`,
    command: `on ${spare.name}: ${fillIn(commands.verifyReplicas, values)}, until no reassignment is in progress`,
  });
  if (cluster.topology.mode === 'zk') return;
  await runRecorded(
    context,
    spare,
    `${dead.name} is unregistered from the cluster`,
    commands.unregisterBroker,
    {
      ...values,
      ID: String(dead.id),
    },
  );
}
