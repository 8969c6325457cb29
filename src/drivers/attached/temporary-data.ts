/** Finds a node that would lose its data when its process ends. */
import type Docker from 'dockerode';
import { executeIn } from '../docker/execute.ts';
import type { ClusterFile } from './cluster-file.ts';

/** Every data folder of Kafka has the first, and every one of ZooKeeper the second. */
const dataFile = /^(meta\.properties|version-2)$/m;

/** @returns what would happen to the node, and what to change; undefined if all nodes keep their data */
export async function explainDataLoss(docker: Docker, { nodes }: ClusterFile): Promise<string | undefined> {
  for (const { name, container: id } of nodes) {
    if (id === undefined) continue;
    const container = docker.getContainer(id);
    const inspection = await container.inspect().catch(() => undefined);
    if (inspection === undefined) continue;
    if (inspection.HostConfig.AutoRemove)
      return `Docker deletes the container of ${name} and its data when the process exits; start the container without --rm`;
    for (const path of await listMemoryMounts(docker, inspection)) {
      const listing = await executeIn(container, ['ls', '-R', path], { User: '0' }).catch(() => undefined);
      // A mount that cannot be listed may hold the data.
      if (!listing?.stdout.startsWith(path) || dataFile.test(listing.stdout))
        return `${name} keeps its data on the tmpfs at ${path}, which Docker empties when the process exits; use a volume on a disk`;
    }
  }
  return undefined;
}

async function listMemoryMounts(
  docker: Docker,
  { HostConfig, Mounts }: Docker.ContainerInspectInfo,
): Promise<string[]> {
  const paths = Object.keys(HostConfig.Tmpfs ?? {});
  for (const { Type, Name, Destination } of Mounts) {
    const volume = Name ? await docker.getVolume(Name).inspect() : undefined;
    if ((volume?.Options?.type ?? Type) === 'tmpfs') paths.push(Destination);
  }
  return paths;
}
