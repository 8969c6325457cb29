import { listMembers } from '../../../../model/cluster/cluster.ts';
import { getPort, type Node, type Role, takeOverId } from '../../../../model/cluster/topology.ts';
import { findZooKeeperLeader } from '../../../../model/cluster/zookeeper.ts';
import { restartOneByOne } from '../rolling-restart.ts';
import type { UpgradeContext } from '../upgrade-context.ts';
import { addressOf, findServing, type Replacement, startSpare, waitFor, waitUntilCaughtUp } from './parts.ts';

/**
 * A static quorum, and a ZooKeeper ensemble, are in the configuration of every node, so each of them restarts
 * once.
 *
 * A new controller takes the id of the dead one: Kafka 3.3 to 3.7 does not start with other ids than before,
 * and the quorum is complete before any node restarts. A new ZooKeeper server has a new id.
 */
export async function changeVoterLists(
  context: UpgradeContext,
  role: Role,
  { dead, spare }: Replacement,
): Promise<void> {
  const { cluster } = context;
  const inKRaft = role === 'controller';
  // During an election, ZooKeeper servers do not serve. A list without them would make the new one an
  // ensemble of its own, without data.
  const alive = listMembers(cluster, role);
  const serve = async () => (await findServing(context, role)).length === alive.length;
  await waitFor(
    context,
    `${alive.map(({ name }) => name).join(' and ')} did not start serving requests`,
    serve,
  );
  if (inKRaft) {
    // The dead one may have confirmed records that only one other controller has. It must not vote again
    // before all others have them.
    await waitUntilCaughtUp(context, alive);
    takeOverId(spare, dead);
  }
  const voters = [...alive, spare].toSorted((a, b) => a.id - b.id);
  await startSpare(context, spare, { voters, setting: nameSetting(context, spare, { dead, spare, voters }) });
  if (inKRaft) await waitUntilCaughtUp(context, [spare]);

  const leader = inKRaft ? await context.activeController() : (await findZooKeeperLeader(cluster))?.node;
  const isLeader = ({ name }: Node) => name === leader?.name;
  const others = alive.filter((node) => !isLeader(node));
  const brokers = await findServing(context, 'broker');
  // The next active controller may be the new machine, and then each broker must know its address.
  const groups = inKRaft
    ? [...others.map((node) => [node]), brokers, alive.filter(isLeader)]
    : [[...others, ...alive.filter(isLeader)], brokers];
  for (const nodes of groups.filter(({ length }) => length > 0)) {
    const setting = nameSetting(context, nodes[0]!, { dead, spare, voters });
    const result = `is configured with the address of ${spare.name}`;
    const names = nodes.map(({ name }) => name).join(', ');
    const command = `on ${names}${nodes.length > 1 ? ', one at a time' : ''}: set ${setting}, then restart`;
    await restartOneByOne(context, nodes, { voters }, { what: 'replace', result, command });
    if (nodes[0]!.roles.includes('controller')) await waitUntilCaughtUp(context, nodes);
  }
}

function nameSetting(
  context: UpgradeContext,
  { roles }: Node,
  { dead, spare, voters }: Replacement & { voters: readonly Node[] },
): string {
  if (roles.includes('zookeeper')) {
    const { nodes } = context.cluster.topology;
    const election = getPort(nodes, spare, 'zookeeper-election');
    return `server.${spare.id}=${addressOf(context, spare, 'zookeeper-peer')}:${election} instead of server.${dead.id}`;
  }
  if (dead.roles.includes('zookeeper'))
    return `zookeeper.connect=${voters.map((node) => addressOf(context, node, 'zookeeper')).join(',')}`;
  return `controller.quorum.voters=${voters.map((node) => `${node.id}@${addressOf(context, node, 'quorum')}`).join(',')}`;
}
