/** Makes a driver from plain data, so that each process of a parallel suite can make the same one. */
import { unlessAborted } from '../base/promises.ts';
import type { Say } from '../base/say.ts';
import { prepareEnvironment } from '../drivers/docker/environment.ts';
import { adaptToRun } from '../features/alerts/run/rule-files.ts';
import type { Driver, RuleFile } from '../model/cluster/driver.ts';
import type { WantedCluster } from '../model/cluster/wanted-cluster.ts';
import { type Sharing, shareClusters } from '../runner/suite/share-clusters.ts';

export interface DriverRequest {
  cluster: WantedCluster;
  /** How many runs will use the driver. */
  runCount?: number;
  /** Alert rules, for a Prometheus in each cluster. */
  rules?: readonly RuleFile[] | undefined;
  /** Without it, each run gets a new cluster. */
  sharing?: Sharing | undefined;
}

/** @param cleanUp removes the last shared clusters */
export async function prepareDriver(
  { cluster, rules, sharing, runCount }: DriverRequest,
  cleanUp: AsyncDisposableStack,
  say: Say,
  signal: AbortSignal,
): Promise<Driver> {
  const driver = await prepareEnvironment({ ...cluster, runCount }, say, signal);
  if (rules !== undefined)
    await unlessAborted(driver.addMonitoring(rules, rules.map(adaptToRun), say), signal);
  return sharing === undefined ? driver : cleanUp.use(shareClusters(driver, say, sharing));
}
