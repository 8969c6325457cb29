import { EnvironmentError } from '../../base/errors.ts';
import type { ClusterWith } from './cluster.ts';
import type { Node } from './topology.ts';

const jmxPort = 9999;

/** The options with which a node's JVM serves metrics, to its own host only. */
export const jmxOptions: readonly string[] = [
  `-Dcom.sun.management.jmxremote.port=${jmxPort}`,
  `-Dcom.sun.management.jmxremote.rmi.port=${jmxPort}`,
  '-Dcom.sun.management.jmxremote.host=127.0.0.1',
  '-Djava.rmi.server.hostname=127.0.0.1',
  '-Dcom.sun.management.jmxremote.authenticate=false',
  '-Dcom.sun.management.jmxremote.ssl=false',
];

/**
 * Reads a metric of a node that was started with `jmxOptions`.
 * @param name of the MBean, such as `kafka.controller:type=KafkaController,name=ZkMigrationState`
 * @throws EnvironmentError if the node does not have the metric
 */
export async function readMetric({ java }: ClusterWith<'java'>, node: Node, name: string): Promise<number> {
  const { printed } = await java.run(node, 'org.apache.kafka.tools.JmxTool', [
    ...['--jmx-url', `service:jmx:rmi:///jndi/rmi://127.0.0.1:${jmxPort}/jmxrmi`],
    ...['--object-name', name, '--attributes', 'Value'],
    ...['--one-time', '--report-format', 'properties'],
  ]);
  const value = /:Value=(-?\d+(?:\.\d+)?)\s*$/m.exec(printed)?.[1];
  if (value === undefined) throw new EnvironmentError(`${node.name} does not report the metric ${name}`);
  return Number(value);
}
