/** What must be true before anything is broken in a cluster of others. */

import type Docker from 'dockerode';
import { EnvironmentError, UsageError } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import type { Admin } from '../../kafka/requests/admin.ts';
import { waitUntilForgotten } from '../../kafka/requests/own-resources.ts';
import type { Access } from '../../model/cluster/access.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import { findDownNodes } from '../../model/cluster/process-life.ts';
import { findNodes } from '../../model/cluster/topology.ts';
import type { ClusterFile } from './cluster-file.ts';
import { discoverCluster, type FoundNode } from './discover.ts';
import { findContainers } from './find-containers.ts';
import { NotReadyError } from './reach.ts';
import { listRunning } from './running-containers.ts';

/** @throws UsageError if this is not the cluster of the file, or has more nodes, or another run uses it */
export async function requireExpectedCluster(admin: Admin, file: ClusterFile): Promise<void> {
  const id = await admin.clusterId().catch((cause) => {
    throw new EnvironmentError(`no broker in the cluster is responding: ${(cause as Error).message}`, {
      cause,
    });
  });
  if (id !== file.id) {
    throw new UsageError(
      `the brokers belong to cluster ${id}, but the cluster file describes cluster ${file.id}; run "attach" again`,
    );
  }
  const { brokers } = await admin.topicState('');
  const unlisted = brokers.find((each) => !file.nodes.some((node) => node.id === each.id));
  if (unlisted !== undefined) {
    throw new UsageError(
      `broker ${unlisted.id} (${unlisted.server}) is part of the cluster but is not listed in cluster.yaml; kafka-chaos injects faults only if the file lists every broker`,
    );
  }
  const topic = await waitUntilForgotten(admin);
  if (topic !== undefined) {
    throw new UsageError(
      `the cluster already has a topic "${topic}", so another run may be using it; wait for that run to finish, or delete the topic`,
    );
  }
}

/** @throws EnvironmentError that names what is wrong */
export async function requireHealthy(
  cluster: Cluster,
  admin: Admin,
  atMostMs: number,
  signal: AbortSignal,
): Promise<void> {
  const { nodes } = cluster.topology;
  let wrong = '';
  const isHealthy = async () => {
    const down = (await findDownNodes(cluster, nodes)).map(({ name }) => name);
    if (down.length > 0) {
      wrong = `${down.join(', ')} ${down.length === 1 ? 'is' : 'are'} not ready`;
      return false;
    }
    const outOfSync = await admin.outOfSync(findNodes(cluster.topology, 'broker').length);
    wrong = `replicas are out of sync: ${outOfSync.slice(0, 3).join(', ')}`;
    return outOfSync.length === 0;
  };
  if (await waitUntil(isHealthy, { atMostMs, signal })) return;
  throw new EnvironmentError(`the cluster is not healthy, so no fault was injected: ${wrong}`);
}

/**
 * Waits until every node is found in the container or pod that `cluster.yaml` names for it. The file may be
 * old, and the container somebody else's by now.
 * @param check `checkContainers` or `checkPods`
 * @throws UsageError for a container or pod that does not have the node
 * @throws NotReadyError if a node is not there in time
 */
export async function requireOwnNodes(
  check: () => Promise<void>,
  atMostMs: number,
  signal: AbortSignal,
): Promise<void> {
  let problem: Error | undefined;
  const areOwn = async () => {
    try {
      await check();
      return true;
    } catch (error) {
      if (!(error instanceof NotReadyError)) throw error;
      problem = error;
      return false;
    }
  };
  if (!(await waitUntil(areOwn, { atMostMs, pollMs: 500, signal }))) throw problem;
}

export async function checkContainers(docker: Docker, file: ClusterFile, access: Access): Promise<void> {
  const { nodes } = await discoverCluster(access.bootstrapServers[0]!, access);
  const running = await listRunning(docker);
  const { containers, silent } = await findContainers(docker, running, nodes);
  for (const { name, id, roles, container } of file.nodes) {
    if (container === undefined) continue;
    const own = running.find((each) => each.name === container || each.id.startsWith(container));
    if (own === undefined) {
      throw new NotReadyError(
        `container ${container} of ${name} is not running; start it, or run "attach" again`,
      );
    }
    if (silent.includes(own)) throw new NotReadyError(`${name} is not listening on its port yet`);
    // Kafka does not know the ids of ZooKeeper servers.
    const isSameNode = (node: FoundNode) =>
      node.roles.some((role) => roles.includes(role)) && (node.id === id || roles.includes('zookeeper'));
    if ([...containers].some(([node, found]) => found === own && isSameNode(node))) continue;
    throw new UsageError(
      `${name} is not running in container ${container}, so no fault was injected; run "attach" again, or replace the "container" field of this node in cluster.yaml with shell commands`,
    );
  }
}
