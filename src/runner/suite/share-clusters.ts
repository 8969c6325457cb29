/**
 * Lets the runs of a suite use the same cluster, one after the other: booting and warming up a cluster takes
 * as long as many an outage. Each run finds the cluster healthy, without the topics and groups of the run
 * before, and with its preferred leaders. Only the team's service keeps running, and
 * keeps its topics and groups.
 */

import { waitUntil } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import { type Admin, openAdmin } from '../../kafka/requests/admin.ts';
import { restoreLeaders } from '../../kafka/requests/administration.ts';
import {
  deleteGroups,
  deleteOwnResources,
  deleteTopics,
  findGroups,
  findTopics,
  waitUntilForgotten,
} from '../../kafka/requests/own-resources.ts';
import { explainRefusedTopic } from '../../kafka/requests/topics.ts';
import { type Cluster, isExisting } from '../../model/cluster/cluster.ts';
import type { ClusterRequest, Driver } from '../../model/cluster/driver.ts';
import { createTopology, findNodes } from '../../model/cluster/topology.ts';
import { changeFaults } from '../experiment/fault-parameters.ts';
import { requestCluster } from '../loop/cluster-request.ts';
import type { Planned } from './plan.ts';

/**
 * Five minutes after the boot, Kafka moves leaders back to their preferred brokers. That may not happen while
 * outages of less than a second are measured.
 */
const usuallyForMs = 240_000;
const readyWithinMs = 15_000;

interface Shared {
  key: string;
  cluster: Cluster;
  bootedMs: number;
  /** Repetitions and retries get other clusters: otherwise they would be no evidence of their own. */
  experiments: readonly string[];
  keptService?: AsyncDisposable | undefined;
}

/** A run that can use the cluster of another one. */
interface Use {
  key: string;
  experiment: string;
}

export interface Sharing {
  /** How long after its boot a cluster may serve a further run. */
  forMs?: number;
  /** The runs to come. Without them, there is always one more. */
  uses?: readonly Use[];
}

/** @param driver boots the clusters. Dispose the result to remove the last ones. */
export function shareClusters(
  driver: Driver,
  say: Say,
  { forMs = usuallyForMs, uses }: Sharing = {},
): Driver & AsyncDisposable {
  /** At most one for each run at a time. */
  const idle: Shared[] = [];
  const ahead = uses && [...uses];
  const begin = (key: string, experiment: string) => {
    const index = ahead?.findIndex((each) => each.key === key && each.experiment === experiment) ?? -1;
    if (index >= 0) ahead!.splice(index, 1);
  };
  const isWanted = ({ key, experiments }: Shared) =>
    ahead?.some((each) => each.key === key && !experiments.includes(each.experiment)) ?? true;
  const sayError = (error: Error): void => say(error.message);
  const takeKeptService = (shared: Shared): AsyncDisposable | undefined => {
    const { keptService } = shared;
    shared.keptService = undefined;
    return keptService;
  };
  const release = async (shared: Shared, keep = false): Promise<void> => {
    await takeKeptService(shared)?.[Symbol.asyncDispose]().then(undefined, sayError);
    await shared.cluster.release({ keep });
  };
  const remove = (shared: Shared): Promise<void> => release(shared).catch(sayError);
  const removeIdle = async (): Promise<void> => void (await Promise.all(idle.splice(0).map(remove)));

  const lend = (shared: Shared, request: ClusterRequest): Cluster => ({
    ...shared.cluster,
    takeKeptService: () => takeKeptService(shared),
    ...(request.serviceKey !== undefined &&
      isWanted(shared) && {
        keepService(keptService) {
          shared.keptService = keptService;
        },
      }),
    async release({ keep = false, isHealthy = false } = {}) {
      const isYoung = request.toleratesElections || performance.now() - shared.bootedMs < forMs;
      const isReusable = isHealthy && !keep && isYoung && isWanted(shared);
      if (isReusable && (await tidyUp(shared, request))) idle.push(shared);
      else await release(shared, keep);
    },
  });
  const takeIdle = async (key: string, experiment: string | undefined, signal: AbortSignal) => {
    const fitting = idle.findIndex(
      (each) => each.key === key && experiment !== undefined && !each.experiments.includes(experiment),
    );
    const [taken] = idle.splice(Math.max(0, fitting), 1);
    if (taken === undefined || (fitting >= 0 && (await isReady(taken.cluster, signal)))) return taken;
    await remove(taken);
    return undefined;
  };

  return {
    ...driver,
    async provide(request, report, signal) {
      const { sharedAs } = request;
      const key = clusterKey(request);
      if (sharedAs !== undefined) begin(key, sharedAs);
      const found = await takeIdle(key, sharedAs, signal);
      if (found !== undefined) {
        const { experiments } = found;
        report.progress(`reusing the cluster from ${experiments.at(-1)}`);
        const before = { experiments, endedAt: new Date() };
        const cluster = { ...found.cluster, bootMs: 0, before };
        return lend({ ...found, cluster, experiments: [...experiments, sharedAs!] }, request);
      }
      const cluster = await driver.provide(request, report, signal);
      if (sharedAs === undefined) return cluster;
      return lend({ key, cluster, bootedMs: performance.now(), experiments: [sharedAs] }, request);
    },
    removeIdle,
    [Symbol.asyncDispose]: removeIdle,
  };
}

/**
 * Puts runs that can share a cluster next to each other. All experiments come before their first repetition.
 */
export function planSharing(planned: readonly Planned[]) {
  const requests = combineDisks(planned).map((each) => {
    const request = requestFor(each);
    return { each, key: clusterKey(request), experiment: request.sharedAs };
  });
  const byCluster = Map.groupBy(requests, ({ key, experiment }) => (experiment === undefined ? '' : key));
  return {
    planned: [...byCluster.values()]
      .flatMap((some) => some.map(({ each }) => each))
      .sort((a, b) => a.n - b.n),
    uses: requests.flatMap(({ key, experiment }) => (experiment === undefined ? [] : [{ key, experiment }])),
  };
}

/** Equal for runs that share a cluster, which repetitions do not; undefined if the run needs its own. */
export function findClusterKey(planned: Planned): string | undefined {
  const [use] = planSharing([planned]).uses;
  return use && `${planned.n} ${use.key}`;
}

function requestFor({ experiment, mode, sizes, settings, disks }: Planned): ClusterRequest {
  return {
    ...requestCluster(changeFaults(experiment, settings), createTopology(mode, sizes), settings),
    ...disks,
  };
}

/**
 * Lets a service meet a full disk and a slow disk in the same cluster. Other runs keep ordinary disks: these
 * are small, and slow the brokers down even without a fault.
 */
function combineDisks(planned: readonly Planned[]): Planned[] {
  const needs = planned.map((each) => {
    const { diskBytes, slowDisks, ...request } = requestFor(each);
    const canCombine = request.serviceKey !== undefined && (diskBytes ?? slowDisks) !== undefined;
    return { each, diskBytes, slowDisks, key: canCombine ? clusterKey(request) : undefined };
  });
  return needs.map(({ each, key }) => {
    if (key === undefined) return each;
    const alike = needs.filter((other) => other.key === key);
    const sizes = alike.flatMap(({ diskBytes }) => diskBytes ?? []);
    const slowDisks = [...new Set(alike.flatMap((other) => other.slowDisks ?? []))];
    return { ...each, disks: { slowDisks, ...(sizes.length > 0 && { diskBytes: Math.min(...sizes) }) } };
  });
}

/** Equal for requests that the same cluster can serve. */
function clusterKey({ topology, settings, sharedAs: _, ...needs }: ClusterRequest): string {
  // A booted cluster always has its proxies.
  const { needsProxies: __, ...others } = needs;
  // The others are settings of the load and of the faults.
  const { broker, controller, zookeeper, cluster } = settings;
  const configuration = [broker, controller, zookeeper, cluster].map((each) => each ?? {});
  return JSON.stringify([topology, configuration, Object.entries(others).sort()]);
}

/** @returns whether the cluster can serve another run */
async function tidyUp(
  { cluster, keptService }: Shared,
  { leavesUserData }: ClusterRequest,
): Promise<boolean> {
  if (leavesUserData && isExisting(cluster)) return false;
  await using admin = openAdmin(cluster.access, 'kafka-chaos');
  try {
    if (!leavesUserData || keptService !== undefined) await deleteOwnResources(admin);
    else if (!(await emptyCluster(admin))) return false;
    // Only a replica that is in sync can become the leader.
    if (keptService !== undefined) await waitUntilInSync(admin, cluster);
    await restoreLeaders(admin);
    return true;
  } catch {
    // A new cluster costs less than a doubtful result.
    return false;
  }
}

/** Deletes all topics and groups. @returns whether they are gone */
async function emptyCluster(admin: Admin): Promise<boolean> {
  await deleteGroups(admin, await findGroups(admin));
  if ((await findGroups(admin)).length > 0) return false;
  const topics = await findTopics(admin);
  await deleteTopics(admin, topics);
  // With ZooKeeper, a topic disappears from the metadata before its name can be used again.
  const isFree = async (name: string): Promise<boolean> =>
    (await explainRefusedTopic(admin.connections, {
      name,
      partitions: 1,
      replicationFactor: 1,
      config: {},
    })) === undefined;
  const areGone = async (): Promise<boolean> =>
    (await findTopics(admin)).length === 0 && (await Promise.all(topics.map(isFree))).every(Boolean);
  return await waitUntil(areGone, { atMostMs: readyWithinMs });
}

function waitUntilInSync(admin: Admin, { topology }: Cluster, signal?: AbortSignal): Promise<boolean> {
  const brokers = findNodes(topology, 'broker').length;
  const isInSync = async () => (await admin.outOfSync(brokers)).length === 0;
  return waitUntil(isInSync, { atMostMs: readyWithinMs, signal });
}

/** false also after an abort, so that the cluster is removed. */
async function isReady(cluster: Cluster, signal: AbortSignal): Promise<boolean> {
  await using admin = openAdmin(cluster.access, 'kafka-chaos');
  try {
    return (
      (await waitUntilForgotten(admin, signal)) === undefined &&
      (await waitUntilInSync(admin, cluster, signal))
    );
  } catch {
    return false;
  }
}
