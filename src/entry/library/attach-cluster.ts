/** Clusters that somebody else has started, with the operations of those that kafka-chaos boots. */
import { describeRunningCluster } from '../../drivers/attached/attach.ts';
import { readClusterFile } from '../../drivers/attached/cluster-file.ts';
import { attachedDriver } from '../../drivers/attached/driver.ts';
import { type ChaosCluster, operateCluster } from './cluster.ts';
import { sayOnStandardError } from './start-cluster.ts';

/** The options of `attachCluster`. */
export interface AttachOptions {
  /**
   * Path of a `client.properties` file, if clients need certificates or a login. A `cluster.yaml` specifies
   * its own.
   */
  clientConfig?: string;
  /** The Kubernetes namespace in which to find the pods of the nodes. */
  namespace?: string;
  /** A context of your kubeconfig. Default: the current context. */
  context?: string;
  /** Strimzi's KafkaUser to log in as. */
  kafkaUser?: string;
  /** The image of the helper container, which kills and network faults in pods need. */
  helperImage?: string;
  /** Allows faults that drain a Kubernetes node, which evicts other applications, too. */
  allowDrain?: boolean;
  /** Seed for random choices, such as which follower gets a fault. */
  seed?: number;
  /** Receives progress messages during slow steps. Default: writes them to standard error. */
  say?: (line: string) => void;
  /** Cancels waiting for the cluster to become healthy. */
  signal?: AbortSignal;
}

/**
 * @param where `host:port` of any broker, or the path of a `cluster.yaml`; with a namespace, an address or
 *   the name of a Kafka resource
 * @throws UsageError or EnvironmentError if the cluster cannot be attached, or is not healthy
 */
export async function attachCluster(
  where: string | undefined,
  {
    seed = 1,
    say = sayOnStandardError,
    signal = new AbortController().signal,
    ...wanted
  }: AttachOptions = {},
): Promise<ChaosCluster> {
  const isFile = where !== undefined && wanted.namespace === undefined && !/:\d+$/.test(where);
  const file = isFile
    ? readClusterFile(where)
    : await describeRunningCluster({ ...wanted, address: where }, say, signal);
  const driver = await attachedDriver(file, say);
  const request = { topology: driver.topology!, settings: {} };
  return operateCluster(await driver.provide(request, { say, progress() {} }, signal), { seed });
}
