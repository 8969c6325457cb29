import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type Docker from 'dockerode';
import { removeClusterResources } from '../../../../drivers/docker/engine/leftovers.ts';
import { followLog } from '../../../../drivers/docker/logs.ts';
import type { ProjectObserver } from '../../compose/project.ts';

export const serviceLabel = 'com.docker.compose.service';
const labelProject = (project: string): string => `com.docker.compose.project=${project}`;

export async function listContainers(docker: Docker, project: string, service?: string): Promise<string[]> {
  return (await describeContainers(docker, project, service)).map(({ Id }) => Id);
}

export function describeContainers(
  docker: Docker,
  project: string,
  service?: string,
): Promise<Docker.ContainerInfo[]> {
  const label = [labelProject(project), ...(service === undefined ? [] : [`${serviceLabel}=${service}`])];
  return docker.listContainers({ all: true, filters: { label } });
}

export async function listNetworks(docker: Docker, project: string): Promise<string[]> {
  return (await docker.listNetworks({ filters: { label: [labelProject(project)] } })).map(({ Id }) => Id);
}

export async function removeProject(docker: Docker, project: string): Promise<void> {
  const { Volumes } = await docker.listVolumes({ filters: { label: [labelProject(project)] } });
  await removeClusterResources(docker, {
    containers: await listContainers(docker, project),
    networks: await listNetworks(docker, project),
    volumes: (Volumes ?? []).map(({ Name }) => Name),
  });
}

/** Also removes the stopped containers of the service, which hold them. Compose creates both again. */
export async function removeVolumes(
  docker: Docker,
  project: string,
  service: string,
  volumes: readonly string[],
): Promise<void> {
  const containers = await listContainers(docker, project, service);
  await removeClusterResources(docker, {
    containers,
    networks: [],
    volumes: volumes.map((volume) => `${project}_${volume}`),
  });
}

/** Reports the output of each container that starts from now on, also after its restarts. */
export async function followProject(
  docker: Docker,
  project: string,
  { onLine, onExit, signal }: Pick<ProjectObserver, 'onLine' | 'onExit' | 'signal'>,
): Promise<Disposable> {
  const filters = { label: [labelProject(project)], event: ['start', 'die'] };
  const events = (await docker.getEvents({ filters: JSON.stringify(filters) })) as Readable;
  const exitSeconds = new Map<string, number>();
  const handle = async (event: string): Promise<void> => {
    const { Action, Actor, timeNano } = JSON.parse(event);
    if (Action === 'die') {
      exitSeconds.set(Actor.ID, timeNano / 1e9);
      if (!signal.aborted) onExit?.(Actor.Attributes[serviceLabel]);
      return;
    }
    // A signal of its own, because Node warns about more than ten listeners.
    const log = followLog(
      docker.getContainer(Actor.ID),
      AbortSignal.any([signal]),
      exitSeconds.get(Actor.ID),
    );
    for await (const line of log) if (!signal.aborted) onLine(Actor.Attributes[serviceLabel], line);
  };
  // Without its log, the project continues.
  createInterface({ input: events })
    .on('line', (event) => void handle(event).catch(() => {}))
    .on('error', () => {});
  return { [Symbol.dispose]: () => void events.destroy() };
}
