/** The command and the configuration files of a node's container, as plain data. */

import { compareVersions } from '../../model/cluster/mode.ts';
import type { Node, Topology } from '../../model/cluster/topology.ts';
import {
  type ConfigurationContext,
  configurationDirectory,
  mainClass,
  nodeProperties,
} from './configuration.ts';
import type { KafkaImage } from './images/kafka-image.ts';
import { toxiproxyAliases } from './links.ts';
import { loggingFor } from './logs.ts';
import type { ContainerFile } from './tar.ts';

/**
 * Uses only the JVM's quick compiler. In the first minute of a node, the optimizing compiler takes the
 * processors: on two cores, the warm-up took 39 to 66 s instead of 18 s. The load of a run is light, and the
 * length of an outage depends on timeouts, not on throughput.
 */
const quickCompiler = '-XX:TieredStopAtLevel=1';

/**
 * On SIGQUIT, the JVM collects all garbage and prints a class histogram (cluster/live-heap.ts). Until then it
 * costs nothing.
 */
const classHistogram = '-XX:+PrintClassHistogram';

export function nodeCommand(
  node: Node,
  { kafkaVersion, javaArguments }: Pick<KafkaImage, 'kafkaVersion' | 'javaArguments'>,
  jvmOptions: readonly string[] = [],
): string[] {
  return [
    ...javaArguments,
    quickCompiler,
    classHistogram,
    '-Xms256m',
    // The maximum heap of Kafka's own start scripts.
    node.roles.includes('zookeeper') ? '-Xmx512m' : '-Xmx1g',
    ...jvmOptions,
    loggingFor(kafkaVersion).option,
    mainClass(node),
    propertiesPath(node),
  ];
}

export function propertiesFile(node: Node, context: ConfigurationContext): ContainerFile {
  return { name: propertiesPath(node), content: nodeProperties(node, context) };
}

export function propertiesPath(node: Node): string {
  return `${configurationDirectory}/${node.name}.properties`;
}

/**
 * A ZooKeeper server that returns sends the leader the address that the leader has to call. Before 3.8.2,
 * that is its IP address, which exists only in its own network, unless it cannot resolve its name: then it
 * sends the name. So these servers resolve names with a file that lacks their own.
 * @param toxiproxyAddress Toxiproxy's address in the network of the node
 */
export function createHostsFile(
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
