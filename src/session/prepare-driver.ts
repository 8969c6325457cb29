/** Makes a driver from plain data, so that each process of a parallel suite can make the same one. */

import { unlessAborted } from '../base/promises.ts';
import type { Say } from '../base/say.ts';
import { prepareEnvironment } from '../drivers/docker/environment.ts';
import type { Driver } from '../model/cluster/driver.ts';
import type { TakeTurn } from '../model/cluster/turn.ts';
import { type Sharing, shareClusters } from '../runner/suite/share-clusters.ts';
import { bootInTurns } from '../runner/turns/boot-in-turns.ts';
import { sessionExtensions } from './installed.ts';
import type { ChosenCluster } from './running-cluster.ts';

export interface DriverRequest {
  cluster: ChosenCluster;
  /** How many runs will use the driver. */
  runCount?: number;
  /** What `addOn.read` of each extension has returned. */
  addOns?: readonly unknown[] | undefined;
  /** Without it, each run gets a new cluster. */
  sharing?: Sharing | undefined;
}

/** @param cleanUp removes the last shared clusters */
export async function prepareDriver(
  { cluster, addOns = [], sharing, runCount }: DriverRequest,
  cleanUp: AsyncDisposableStack,
  say: Say,
  signal: AbortSignal,
  takeTurn?: TakeTurn,
): Promise<Driver> {
  if (cluster.file !== undefined)
    return (await import('../drivers/attached/driver.ts')).attachedDriver(cluster.file, say);
  const driver = await prepareEnvironment({ ...cluster, runCount }, say, signal);
  for (const [index, { addOn }] of sessionExtensions.entries())
    if (addOn && addOns[index])
      driver.addOns.push(await unlessAborted(addOn.prepare(driver.docker, addOns[index], say), signal));
  const booting = takeTurn === undefined ? driver : bootInTurns(driver, takeTurn);
  return sharing === undefined ? booting : cleanUp.use(shareClusters(booting, say, sharing));
}
