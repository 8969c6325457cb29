/** Heals attached clusters that killed processes have left broken. */
import { renameSync } from 'node:fs';
import { EnvironmentError } from '../../base/errors.ts';
import { withLock } from '../../base/lock.ts';
import { waitUntil } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import { type Admin, openAdmin } from '../../kafka/requests/admin.ts';
import { registeredBrokers } from '../../kafka/requests/administration.ts';
import { deleteOwnResources } from '../../kafka/requests/own-resources.ts';
import { repairKafka } from '../../kafka/requests/repair.ts';
import type { ClusterWith } from '../../model/cluster/cluster.ts';
import { forceRestart, isServing } from '../../model/cluster/process-life.ts';
import { type KafkaRepair, type NodeRepair, nameDamaged } from '../../model/cluster/repairs.ts';
import { newClusterId } from '../docker/boot.ts';
import { removeCluster } from '../docker/engine/leftovers.ts';
import { accessTo } from './access.ts';
import { createAttachedCluster } from './attached-cluster.ts';
import { findInterrupted, type Interrupted, noJournal, repairLock } from './damage-file.ts';
import { findEngine } from './driver.ts';
import { connectKubernetes } from './kubernetes/kubectl.ts';
import { noLimits } from './kubernetes/limits.ts';
import { reachPods } from './kubernetes/reach-pods.ts';
import { explainDataLoss } from './temporary-data.ts';

const servesWithinMs = 120_000;

/** After that, a colleague may have dealt with the fault, and a repair could undo their work. */
const recentMs = 60 * 60_000;

export const isRecent = ({ changedAt }: Interrupted): boolean => Date.now() - changedAt.getTime() < recentMs;

/**
 * @returns how many clusters there were
 * @throws EnvironmentError for the first cluster that could not be healed, after all others
 */
export const repairInterrupted = (isWanted: (each: Interrupted) => boolean, say: Say): Promise<number> =>
  // A command that follows a kill -9 waits for the watchdog.
  withLock(repairLock, () => repairAll(findInterrupted().filter(isWanted), say));

async function repairAll(interrupted: readonly Interrupted[], say: Say): Promise<number> {
  const failures: Error[] = [];
  for (const { path, entries, close } of interrupted) {
    if (entries === undefined) {
      setAside(path, say);
      continue;
    }
    await repair(entries, say).then(close, ({ message }: Error) =>
      failures.push(new EnvironmentError(`${message} (to skip this repair, delete ${path})`)),
    );
  }
  if (failures.length > 0) throw failures[0];
  return interrupted.filter(({ entries }) => entries !== undefined).length;
}

/** Nobody can say any more what was broken. */
function setAside(path: string, say: Say): void {
  const aside = `${path}.damaged`;
  renameSync(path, aside);
  say(
    `${aside} lists the faults that an interrupted run left in one of your clusters. The file cannot be read, so kafka-chaos cannot heal those faults. Check that all nodes of that cluster are running`,
  );
}

async function repair(
  { cluster: file, repairs }: NonNullable<Interrupted['entries']>,
  say: Say,
): Promise<void> {
  const id = newClusterId();
  const access = await accessTo(file, say);
  const engine = await findEngine(file, say);
  const kubectl = file.kubernetes && (await connectKubernetes(file.kubernetes));
  await using pods = kubectl && (await reachPods(kubectl, file, noLimits, noJournal));
  const cluster = createAttachedCluster(id, file, access, engine, { journal: noJournal, pods });
  const nodeOf = ({ node }: NodeRepair) => cluster.topology.nodes.find(({ name }) => name === node)!;
  const ofNodes = repairs.filter((each) => 'node' in each);
  // The newest first, because each one knows the state before it.
  const ofKafka = repairs.filter((each): each is KafkaRepair => !('node' in each)).reverse();
  const healed = (what: string) => say(`healed ${what}, which an interrupted run had left broken`);
  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(async () => engine && (await removeCluster(engine.docker, id)));
  await using admin = openAdmin(access, 'kafka-chaos');

  for (const each of ofNodes) {
    if (each.do === 'start') await cluster.processes!.start(nodeOf(each));
    if (each.do === 'resume') await cluster.pausing!.resume(nodeOf(each));
    if (each.do === 'limit cpus') await cluster.cpus!.limit(nodeOf(each), each.cpus);
    if (each.do === 'uncordon') await cluster.drains!.uncordon(each.host);
  }
  for (const each of ofNodes) {
    const serves = () => isServing(cluster, nodeOf(each));
    if (!(await waitUntil(serves, { atMostMs: servesWithinMs }))) {
      throw new EnvironmentError(
        `${each.node} is still not ready after kafka-chaos tried to heal a fault left by an interrupted run`,
      );
    }
    if (each.do === 'uncordon') healed(nameDamaged(each));
    // The pause of a pod ends by itself.
    else if (each.do === 'resume' && pods !== undefined)
      say(`${each.node}, which an interrupted run had paused, is running`);
    else if (each.do !== 'register') healed(each.node);
  }
  // The same address can have a new cluster by now.
  if ((await admin.clusterId()) !== file.id) return;
  for (const each of ofNodes.filter((each) => each.do === 'register')) {
    const isRegistered = async () => (await registeredBrokers(admin)).includes(nodeOf(each).id);
    if (await isRegistered()) continue;
    if (engine !== undefined && (await explainDataLoss(engine.docker, file)) !== undefined) {
      throw new EnvironmentError(`${each.node} is not registered; restart it`);
    }
    await forceRestart(cluster as ClusterWith<'processes'>, nodeOf(each));
    if (!(await waitUntil(isRegistered, { atMostMs: servesWithinMs }))) {
      throw new EnvironmentError(
        `${each.node} did not rejoin the cluster after kafka-chaos restarted it to heal a fault left by an interrupted run`,
      );
    }
    healed(each.node);
  }
  for (const each of ofKafka) {
    if (await isTopicGone(admin, each)) continue;
    await repairKafka(admin, each);
    healed(nameDamaged(each));
  }
  await deleteOwnResources(admin);
}

async function isTopicGone(admin: Admin, repair: KafkaRepair): Promise<boolean> {
  // A rule outlives its topic.
  if (repair.do === 'allow') return false;
  const topic =
    repair.do === 'reassign' ? repair.topic : repair.resource !== 'all-brokers' && repair.resource.topic;
  return topic !== false && (await admin.topicState(topic)).partitions.length === 0;
}
