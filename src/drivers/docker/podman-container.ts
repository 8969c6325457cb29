/**
 * Starts a container on Podman. Testcontainers would wait for each exposed port, because Podman lists them as
 * if they were published.
 */
import type Docker from 'dockerode';
import { readableLog } from './logs.ts';
import { type ContainerFile, tarOf } from './tar.ts';

export async function startOnPodman(
  docker: Docker,
  { HostConfig, ...options }: Docker.ContainerCreateOptions,
  files: readonly ContainerFile[],
): Promise<Docker.Container> {
  const container = await docker.createContainer({
    ...options,
    HostConfig: { NetworkMode: 'bridge', ...readableLog, ...HostConfig },
  });
  // Before the start, Podman writes into a volume only if the target of the whole archive is in that volume.
  const mounts = (HostConfig?.Binds ?? []).map((bind) => `${bind.split(':')[1]}/`);
  const byTarget = Map.groupBy(files, ({ name }) => mounts.find((mount) => name.startsWith(mount)) ?? '/');
  for (const [path, own] of byTarget) {
    const relative = own.map((file) => ({ ...file, name: `./${file.name.replace(path, '')}` }));
    // The volume belongs to root, because the host of the node mounted it first.
    const root = path === '/' ? [] : [{ name: './', content: '' }];
    await container.putArchive(tarOf([...root, ...relative]), { path });
  }
  await container.start();
  return container;
}
