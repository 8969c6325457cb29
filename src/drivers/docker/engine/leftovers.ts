import type Docker from 'dockerode';
import pRetry from 'p-retry';
import { EnvironmentError } from '../../../base/errors.ts';
import { isOwnerDead, isSelfOrSibling } from '../../../base/process-owner.ts';
import { programName } from '../../../base/program-name.ts';
import { type DockerError, ignoreStatus } from './docker-error.ts';
import { clusterLabel, keptLabel, noCluster, ownerLabel, ownerLabels } from './ownership.ts';

export interface ClusterResources {
  cluster: string;
  owner: string;
  /** Whether the cluster is meant to outlive its owner. */
  kept: boolean;
  containers: string[];
  networks: string[];
  volumes: string[];
}

export async function findClusterResources(docker: Docker): Promise<ClusterResources[]> {
  const filters = { label: [ownerLabel] };
  const [containers, networks, volumes] = await Promise.all([
    docker.listContainers({ all: true, filters }),
    docker.listNetworks({ filters }),
    docker.listVolumes({ filters }),
  ]);
  const found = new Map<string, ClusterResources>();
  const resourcesOf = (labels: Record<string, string> | undefined): ClusterResources => {
    const [cluster, owner] = [labels?.[clusterLabel] ?? '', labels?.[ownerLabel] ?? ''];
    const key = `${cluster} ${owner}`;
    const empty = { cluster, owner, kept: false, containers: [], networks: [], volumes: [] };
    return found.getOrInsert(key, empty);
  };
  for (const container of containers) resourcesOf(container.Labels).containers.push(container.Id);
  for (const network of networks) resourcesOf(network.Labels).networks.push(network.Id);
  for (const volume of volumes.Volumes ?? []) {
    const resources = resourcesOf(volume.Labels);
    resources.volumes.push(volume.Name);
    if (volume.Labels?.[keptLabel] !== undefined) resources.kept = true;
  }
  return [...found.values()];
}

/** Finds the resources of dead processes, except those of kept clusters. */
export async function findLeftovers(docker: Docker): Promise<ClusterResources[]> {
  return (await findClusterResources(docker)).filter((each) => !each.kept && isOwnerDead(each.owner));
}

/**
 * Finds running clusters of other commands, and kept clusters. They use the same processors, so they disturb
 * measurements.
 * @returns their names
 */
export async function findOtherClusters(
  docker: Pick<Docker, 'listContainers' | 'listVolumes'>,
): Promise<string[]> {
  const [running, { Volumes: marks }] = await Promise.all([
    docker.listContainers({ filters: { label: [ownerLabel] } }),
    docker.listVolumes({ filters: { label: [keptLabel] } }),
  ]);
  const kept = new Set((marks ?? []).map(({ Labels }) => Labels?.[clusterLabel]));
  const others = running.filter(
    ({ Labels }) => !isSelfOrSibling(Labels[ownerLabel]!) || kept.has(Labels[clusterLabel]),
  );
  const names = new Set(others.map(({ Labels }) => Labels[clusterLabel] ?? noCluster));
  return [...names].filter((name) => name !== noCluster).sort();
}

/**
 * Removes containers, then networks, then volumes, because Docker refuses any other order. Continues after a
 * failure, and waits for resources that another process is removing.
 * @throws EnvironmentError with the reason for each resource that remains
 */
export async function removeClusterResources(
  docker: Docker,
  { containers, networks, volumes }: Pick<ClusterResources, 'containers' | 'networks' | 'volumes'>,
): Promise<void> {
  const failures = [
    ...(await removeEach(containers, (id) => docker.getContainer(id).remove({ force: true, v: true }))),
    ...(await removeEach(networks, (id) => docker.getNetwork(id).remove())),
    ...(await removeEach(volumes, (name) => docker.getVolume(name).remove())),
  ];
  if (failures.length === 0) return;
  throw new EnvironmentError(
    `Docker could not remove everything: ${[...new Set(failures)].join('; ')}; run "${programName} clean" to remove the rest`,
  );
}

/** Marks a cluster as kept: only `down` and `clean --all` remove it. */
export async function keepCluster(docker: Docker, id: string): Promise<void> {
  await docker.createVolume({
    Name: `kafka-chaos-${id}-kept`,
    Labels: { ...ownerLabels(id), [keptLabel]: 'true' },
  });
}

/** Removes all resources of one cluster, even if its boot did not finish. */
export async function removeCluster(docker: Docker, cluster: string): Promise<void> {
  for (const resources of await findClusterResources(docker)) {
    if (resources.cluster === cluster) await removeClusterResources(docker, resources);
  }
}

async function removeEach(
  names: readonly string[],
  remove: (name: string) => Promise<unknown>,
): Promise<string[]> {
  const results = await Promise.allSettled(names.map((name) => removeWithRetries(() => remove(name))));
  return results.flatMap((each) =>
    each.status === 'rejected' ? [(each.reason as Error).message.trim()] : [],
  );
}

const removeTimeoutMs = 10_000;

async function removeWithRetries(remove: () => Promise<unknown>): Promise<void> {
  // Another process may have removed it already.
  await pRetry(remove, {
    retries: Number.POSITIVE_INFINITY,
    minTimeout: 100,
    maxTimeout: 500,
    maxRetryTime: removeTimeoutMs,
    shouldRetry: ({ error }) => isInUse(error),
  }).catch(ignoreStatus(404));
}

/** Whether another process is removing the container, or a container still uses the network or volume. */
function isInUse({ statusCode, message }: DockerError): boolean {
  return (
    (statusCode === 409 && /already in progress|in use/.test(message)) ||
    // Podman first removes the containers that share the network of this one.
    /dependent containers/.test(message) ||
    (statusCode === 403 && /active endpoints/.test(message))
  );
}
