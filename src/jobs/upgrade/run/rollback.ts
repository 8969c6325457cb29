/**
 * Rolls a migration back to ZooKeeper from any phase before the last one, in the order of Kafka's
 * documentation.
 */

import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import { findElectedController } from '../../../model/cluster/elections.ts';
import type { Coordination, ReversiblePhase } from '../../../model/cluster/migration.ts';
import { findNodes, type Node } from '../../../model/cluster/topology.ts';
import { deleteZnode, readZnode, writeZnode } from '../../../model/cluster/zookeeper.ts';
import { waitUntilInSync } from './await-node.ts';
import { readControllerMetric } from './migration-progress.ts';
import { restartOneByOne } from './rolling-restart.ts';
import type { UpgradeContext } from './upgrade-context.ts';

const electedWithinMs = 60_000;
/** Not longer, because there may be no active controller that writes to ZooKeeper. */
const writtenWithinMs = 30_000;
/**
 * How long to wait for out-of-sync replicas before the next broker restarts anyway. When a ZooKeeper broker
 * becomes the controller again, the thread that reports ISR changes may die in other brokers (Kafka 3.9.2: "A
 * metric named … already exists"). Only a restart of those brokers helps.
 */
const continueAfterMs = 30_000;
const pollMs = 250;

/**
 * @param phase the phase that has completed or failed
 * @throws EnvironmentError if a node does not serve again, or no broker becomes controller
 */
export async function rollBackToZooKeeper(context: UpgradeContext, phase: ReversiblePhase): Promise<void> {
  const { cluster, recordAction } = context;
  const findBrokers = (by: Coordination) =>
    findNodes(cluster.topology, 'broker').filter((node) => cluster.coordinatedBy(node) === by);
  const restart = async (nodes: readonly Node[], coordinatedBy: Coordination, result: string) =>
    await restartOneByOne(
      context,
      nodes,
      { coordinatedBy },
      { what: 'revert', phase, result },
      { downNodesFirst: true, ...(coordinatedBy === 'zookeeper' && { continueAfterMs }) },
    );
  // Migration mode first: with ZooKeeper alone, a broker would not find the KRaft controller that is still
  // active.
  await restart(findBrokers('quorum'), 'both', 'uses ZooKeeper again, in migration mode');

  const usesZooKeeper = findBrokers('both').length > 0;
  const remarks = usesZooKeeper ? [await waitUntilWritten(context)] : [];
  await Promise.all(findNodes(cluster.topology, 'controller').map((node) => cluster.replacement.end(node)));
  if (usesZooKeeper) {
    // No broker can become controller before /controller is gone, so nothing else comes first.
    remarks.push(await raiseControllerEpoch(context));
    await deleteZnode(cluster, '/controller');
    await deleteZnode(cluster, '/migration');
  }
  await restart(findBrokers('both'), 'zookeeper', 'is running without migration settings');

  const controller = await waitForElection(context);
  await waitUntilInSync(context, 'the rollback');
  const result = `the KRaft controllers are removed, ${controller.name} is the controller, and all replicas are in sync`;
  const detail = [result, ...remarks.filter((remark) => remark !== undefined)].join('; ');
  recordAction({ what: 'revert', phase, detail });
}

/**
 * Waits until the controllers have written all metadata to ZooKeeper. Otherwise ZooKeeper has old leader
 * epochs, and brokers ignore what the next controller tells them about those partitions: no leader until they
 * restart.
 * @returns what is missing in ZooKeeper at the time limit
 */
async function waitUntilWritten(context: UpgradeContext): Promise<string | undefined> {
  let lag: number | undefined;
  const isWritten = async () => {
    const active = await context.activeController();
    // As long as a broker is the active controller, KRaft has written nothing.
    if (active !== undefined && !active.roles.includes('controller')) return true;
    lag = active && (await readControllerMetric(context, active, 'ZkWriteBehindLag'));
    return lag !== undefined && lag <= 0;
  };
  const { signal } = context;
  if (await waitUntil(isWritten, { atMostMs: writtenWithinMs, pollMs, signal })) return undefined;
  return lag === undefined
    ? 'no controller reported whether ZooKeeper was up to date'
    : `ZooKeeper was ${lag} records behind the KRaft metadata log when the controllers were shut down`;
}

/**
 * Raises ZooKeeper's controller epoch above that of the KRaft quorum, as Kafka's documentation demands.
 * Otherwise the new controller takes partitions that KRaft has written for the work of a later controller,
 * and elects no leaders for them (KAFKA-20488). Must happen after the controllers are shut down, and before
 * `/controller` is deleted, which contains the quorum's epoch.
 * @returns what was changed, if anything
 */
async function raiseControllerEpoch({ cluster }: UpgradeContext): Promise<string | undefined> {
  const readEpoch = async (path: string, pattern: RegExp) => {
    const found = pattern.exec(await readZnode(cluster, path))?.[1];
    return found === undefined ? undefined : Number(found);
  };
  const [zooKeeper, quorum] = await Promise.all([
    readEpoch('/controller_epoch', /^(\d+)$/m),
    readEpoch('/controller', /"kraftControllerEpoch":(\d+)/),
  ]);
  // A quorum that was never active has written nothing.
  if (zooKeeper === undefined || quorum === undefined || zooKeeper > quorum) return undefined;
  await writeZnode(cluster, '/controller_epoch', `${quorum + 1}`);
  return `/controller_epoch was raised from ${zooKeeper} to ${quorum + 1}, above the KRaft quorum's epoch ${quorum}`;
}

async function waitForElection({ cluster, signal }: UpgradeContext): Promise<Node> {
  const wait = { atMostMs: electedWithinMs, pollMs, signal };
  const elected = await waitUntil(() => findElectedController(cluster), wait);
  if (elected !== false) return elected;
  throw new EnvironmentError(`no broker became the controller within ${electedWithinMs / 1_000} s`);
}
