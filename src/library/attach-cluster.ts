/** Clusters that somebody else has started, with the operations of those that kafka-chaos boots. */
import { describeRunningCluster } from '../attached/attach.ts';
import { readClusterFile } from '../attached/cluster-file.ts';
import { attachedDriver } from '../attached/driver.ts';
import { repairInterrupted } from '../attached/repair.ts';
import { type ChaosCluster, operateCluster } from './cluster.ts';
import { sayOnStandardError } from './start-cluster.ts';

export interface AttachOptions {
  /**
   * Path of a `client.properties` file, if clients need certificates or a login. A `cluster.yaml` specifies its
   * own.
   */
  clientConfig?: string;
  /** Seed for random choices, such as which follower gets a fault. */
  seed?: number;
  /** Receives progress messages during slow steps. Default: writes them to standard error. */
  say?: (line: string) => void;
  /** Cancels waiting for the cluster to become healthy. */
  signal?: AbortSignal;
}

/**
 * @param addressOrFile `host:port` of any broker, or the path of a `cluster.yaml`
 * @throws UsageError or EnvironmentError if the cluster cannot be attached, or is not healthy
 */
export async function attachCluster(
  addressOrFile: string,
  {
    clientConfig,
    seed = 1,
    say = sayOnStandardError,
    signal = new AbortController().signal,
  }: AttachOptions = {},
): Promise<ChaosCluster> {
  await repairInterrupted(say);
  const isAddress = /:\d+$/.test(addressOrFile);
  const file = isAddress
    ? await describeRunningCluster(addressOrFile, say, clientConfig, signal)
    : readClusterFile(addressOrFile);
  const driver = await attachedDriver(file, say);
  const request = { topology: driver.topology!, settings: {} };
  return operateCluster(await driver.provide(request, { say, progress() {} }, signal), { seed });
}
