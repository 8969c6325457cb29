/** The command and the configuration files of a node's container, as plain data. */
import type { Node } from '../../model/cluster/topology.ts';
import {
  type ConfigurationContext,
  configurationDirectory,
  mainClass,
  nodeProperties,
} from './configuration.ts';
import type { KafkaImage } from './images/kafka-image.ts';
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
