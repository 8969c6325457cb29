import { sum } from 'd3-array';
import { EnvironmentError } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import { type Cluster, type ClusterWith, listMembers, withAbilities } from './cluster.ts';
import { isServing } from './process-life.ts';
import { getPort, type Node } from './topology.ts';

const servingTimeoutMs = 30_000;
const pollMs = 250;

export async function hasZnode(cluster: ClusterWith<'java'>, path: string): Promise<boolean> {
  return /^cZxid = /m.test(await runZooKeeperShell(cluster, ['stat', path]));
}

/**
 * Returns the output of ZooKeeper's shell: the data between other lines, or no data if the znode does not
 * exist.
 */
export async function readZnode(cluster: ClusterWith<'java'>, path: string): Promise<string> {
  return await runZooKeeperShell(cluster, ['get', path]);
}

export async function writeZnode(cluster: ClusterWith<'java'>, path: string, data: string): Promise<void> {
  await runZooKeeperShell(cluster, ['set', path, data]);
}

export async function deleteZnode(cluster: ClusterWith<'java'>, path: string): Promise<void> {
  await runZooKeeperShell(cluster, ['deleteall', path]);
}

async function runZooKeeperShell(cluster: ClusterWith<'java'>, command: readonly string[]): Promise<string> {
  const node = await waitForServingNode(cluster);
  const server = `127.0.0.1:${getPort(cluster.topology.nodes, node, 'zookeeper')}`;
  const mainClass = 'org.apache.zookeeper.ZooKeeperMain';
  const { exitCode, printed } = await cluster.java.run(node, mainClass, ['-server', server, ...command]);
  // The shell also exits with status 1 if the znode does not exist.
  if (exitCode === 0 || /Node does not exist/.test(printed)) return printed;
  const lastLines = printed.trim().split('\n').slice(-3).join(' ');
  throw new EnvironmentError(
    `the ZooKeeper shell command "${command.join(' ')}" failed on ${node.name} with exit code ${exitCode}: ${lastLines}`,
  );
}

/** No server serves during a leader election. */
async function waitForServingNode(cluster: Cluster): Promise<Node> {
  const findServing = async () => {
    for (const node of listMembers(cluster, 'zookeeper')) {
      if (await isServing(cluster, node)) return node;
    }
    return undefined;
  };
  const node = await waitUntil(findServing, { atMostMs: servingTimeoutMs, pollMs });
  if (node !== false) return node;
  throw new EnvironmentError(`no ZooKeeper server was ready within ${servingTimeoutMs / 1_000} s`);
}

/**
 * Returns the CPU time of all servers, the leader's epoch, and the transactions in this epoch: changes of
 * znodes and sessions.
 * @throws EnvironmentError if the ensemble has no leader
 */
export async function measureEnsembleWork(cluster: Cluster) {
  const { cpus } = withAbilities(cluster, 'cpus');
  const servers = listMembers(cluster, 'zookeeper');
  const [leader, processorMs] = await Promise.all([
    findZooKeeperLeader(cluster),
    Promise.all(servers.map((node) => cpus.getUsedMs(node))),
  ]);
  const zxid = leader && /^Zxid: 0x([0-9a-f]+)$/m.exec(leader.status)?.[1];
  if (!zxid) throw new EnvironmentError('the ZooKeeper ensemble has no leader');
  return {
    // The upper half of a zxid is the leader's epoch, the lower half counts the transactions in it.
    epoch: Number(BigInt(`0x${zxid}`) >> 32n),
    writes: Number(BigInt(`0x${zxid}`) & 0xffff_ffffn),
    processorMs: sum(processorMs),
  };
}

/** Finds the leader, and returns it with its answer to `srvr`. */
export async function findZooKeeperLeader(
  cluster: Cluster,
): Promise<{ node: Node; status: string } | undefined> {
  const servers = await Promise.all(
    listMembers(cluster, 'zookeeper').map(async (node) => {
      const result = await cluster.pings?.node(node).catch(() => undefined);
      return { node, status: result?.text ?? '' };
    }),
  );
  return servers.find(({ status }) => isZooKeeperLeader(status));
}

/** @param status a server's answer to `srvr` */
export const isZooKeeperLeader = (status: string): boolean => /^Mode: (leader|standalone)$/m.test(status);
