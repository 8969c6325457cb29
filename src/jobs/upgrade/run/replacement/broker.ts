/** Adds, removes and replaces brokers, with Kafka's own commands. */

import { fetchClusterState } from '../../../../kafka/requests/partitions.ts';
import { listMembers } from '../../../../model/cluster/cluster.ts';
import type { Partition } from '../../../../model/cluster/partitions.ts';
import type { Node } from '../../../../model/cluster/topology.ts';
import { commands } from '../../model/commands.ts';
import { waitUntilInSync } from '../await-node.ts';
import { runCommand, typeCommand } from '../tools.ts';
import type { UpgradeContext } from '../upgrade-context.ts';
import { addressOf, type Replacement, runRecorded, startSpare, waitFor } from './parts.ts';

/** The new broker gets every replica of the dead one. */
export async function replaceBroker(context: UpgradeContext, { dead, spare }: Replacement): Promise<void> {
  await startBroker(context, spare);
  await moveReplicas(context, spare, ({ replicas }) => swap(replicas, dead.id, spare.id));
  await unregister(context, spare, dead);
}

/** The new broker gets a replica of every second partition. @param onMove is called while they move */
export async function addBroker(
  context: UpgradeContext,
  spare: Node,
  onMove: () => Promise<void>,
): Promise<void> {
  await startBroker(context, spare);
  const choose = ({ replicas }: Partition, index: number): readonly number[] =>
    index % 2 === 0 ? swap(replicas, replicas.at(-1)!, spare.id) : replicas;
  await moveReplicas(context, spare, choose, onMove);
}

/** Empties a running broker, and shuts it down for good. @param onMove is called while its replicas move */
export async function removeBroker(
  context: UpgradeContext,
  broker: Node,
  onMove: () => Promise<void>,
): Promise<void> {
  const { cluster } = context;
  const others = listMembers(cluster, 'broker').filter((each) => each !== broker);
  const choose = ({ replicas }: Partition): number[] =>
    swap(replicas, broker.id, others.find(({ id }) => !replicas.includes(id))?.id ?? broker.id);
  await moveReplicas(context, others.at(-1)!, choose, onMove);
  await cluster.replacement.end(broker);
  await unregister(context, others.at(-1)!, broker);
}

const swap = (replicas: readonly number[], from: number, to: number): number[] =>
  replicas.map((id) => (id === from ? to : id));

async function startBroker(context: UpgradeContext, spare: Node): Promise<void> {
  const { cluster } = context;
  // One of the first controllers or ZooKeeper servers may have been replaced before.
  const voters = listMembers(cluster, cluster.topology.mode === 'zk' ? 'zookeeper' : 'controller');
  await startSpare(context, spare, { voters });
}

/** @param node where the commands run @param choose returns the new replicas of a partition */
async function moveReplicas(
  context: UpgradeContext,
  node: Node,
  choose: (partition: Partition, index: number) => readonly number[],
  onMove?: () => Promise<void>,
): Promise<void> {
  const { admin, cluster, recordAction } = context;
  const state = await admin.connections.sendToAny(fetchClusterState);
  const partitions = [...state.partitions.values()].flatMap((each, index) => {
    const replicas = choose(each, index);
    return `${replicas}` === `${each.replicas}` ? [] : { topic: each.topic, partition: each.index, replicas };
  });
  const values = { 'HOST:9092': addressOf(context, node, 'replication') };
  const files = { 'replicas.json': JSON.stringify({ version: 1, partitions }) };
  const example = JSON.stringify({ version: 1, partitions: partitions.slice(0, 1) });
  const detail = `${partitions.length} replicas are reassigned; the reassignment file lists each partition, such as ${example}`;
  await runRecorded(context, node, detail, commands.moveReplicas, values, files);
  await onMove?.();
  const isMoved = async () =>
    !/still in progress/.test(await runCommand(context, node, commands.verifyReplicas, values, files));
  await waitFor(context, 'the replicas did not move', isMoved);
  await waitUntilInSync(context, 'the replicas moved');
  recordAction({
    what: 'replace',
    detail: 'the reassigned replicas are in sync',
    command: `on ${node.name}: ${typeCommand(cluster, commands.verifyReplicas, values)}, until no reassignment is in progress`,
  });
}

async function unregister(context: UpgradeContext, node: Node, gone: Node): Promise<void> {
  if (context.cluster.topology.mode === 'zk') return;
  const values = { 'HOST:9092': addressOf(context, node, 'replication'), ID: String(gone.id) };
  await runRecorded(
    context,
    node,
    `${gone.name} is unregistered from the cluster`,
    commands.unregisterBroker,
    values,
  );
}
