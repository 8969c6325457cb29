import { compareVersions } from '../../model/cluster/mode.ts';
import type { Node, Topology } from '../../model/cluster/topology.ts';
import { configurationDirectory } from './configuration.ts';
import { toxiproxyAliases } from './links.ts';
import type { ContainerFile } from './tar.ts';

/**
 * A ZooKeeper server that returns sends the leader the address that the leader has to call. Before 3.8.2,
 * that is its IP address, which exists only in its own network, unless it cannot resolve its name: then it
 * sends the name. So these servers resolve names with a file that lacks their own.
 * @param toxiproxyAddress Toxiproxy's address in the network of the node
 */
export function ensembleNames(
  topology: Topology,
  node: Node,
  kafkaVersion: string,
  toxiproxyAddress: string,
): { files: ContainerFile[]; jvmOptions: string[] } {
  const isNeeded = node.roles.includes('zookeeper') && compareVersions(kafkaVersion, '3.6') < 0;
  if (!isNeeded) return { files: [], jvmOptions: [] };
  const name = `${configurationDirectory}/${node.name}.hosts`;
  const others = toxiproxyAliases(topology, node).map((other) => `${toxiproxyAddress} ${other}\n`);
  return {
    files: [{ name, content: `127.0.0.1 localhost\n${others.join('')}` }],
    jvmOptions: [`-Djdk.net.hosts.file=${name}`],
  };
}
