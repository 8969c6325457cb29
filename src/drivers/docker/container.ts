/**
 * Containers of a cluster. Their labels say which cluster and which process they belong to, so that they can
 * be removed even after a kill -9.
 */
import type Docker from 'dockerode';
import { ownerLabels } from './engine/ownership.ts';
import { isPodman } from './engine/traits.ts';
import { startOnPodman } from './podman-container.ts';
import { type ContainerFile, tarOf } from './tar.ts';

/**
 * Creates a container with these files, and starts it.
 * @param name is unique within the cluster
 */
export async function startContainer(
  docker: Docker,
  cluster: string,
  name: string,
  options: Docker.ContainerCreateOptions,
  files: readonly ContainerFile[] = [],
): Promise<Docker.Container> {
  if (await isPodman(docker)) {
    const identity = { name: containerName(cluster, name), Labels: ownerLabels(cluster) };
    return await startOnPodman(docker, { ...options, ...identity }, files);
  }
  // Loading Testcontainers takes most of a second, which only a cluster is worth.
  const { ClusterContainer, connectTestcontainers } = await import('./cluster-container.ts');
  await connectTestcontainers();
  const container = new ClusterContainer(options)
    .withName(containerName(cluster, name))
    .withLabels(ownerLabels(cluster));
  if (files.length > 0) container.withCopyArchivesToContainer([{ tar: tarOf(files), target: '/' }]);
  return docker.getContainer((await container.start()).getId());
}

export function containerName(cluster: string, name: string): string {
  return `kafka-chaos-${cluster}-${name}`;
}
