/** Containers, networks and volumes in the engine, found independently of the program. */
import type Docker from 'dockerode';
import { inject } from 'vitest';
import { connectEngine } from '../../src/drivers/docker/engine/engine.ts';

/** What the user chose. connectEngine sets the variable for Testcontainers. */
export const userDockerHost = process.env.KAFKA_CHAOS_TEST_DOCKER_HOST ?? process.env.DOCKER_HOST ?? '';
process.env.KAFKA_CHAOS_TEST_DOCKER_HOST = userDockerHost;

export const docker: Docker = await connectEngine({ install: true, say: () => {} });

/** The project name of Docker Compose. */
export const composeProject = 'kafka-chaos-compose-test';

/** The resources that were created since the tests began, by name. */
export async function listResources(): Promise<string[]> {
  const keptRunning = inject('keptRunning');
  return (await listAllResources()).filter((name) => !keptRunning.includes(name));
}

/** The names of all resources of kafka-chaos, by label or by name. */
export async function listAllResources(): Promise<string[]> {
  const [containers, networks, volumes] = await Promise.all([
    docker.listContainers({ all: true }),
    docker.listNetworks(),
    docker.listVolumes(),
  ]);
  const ours = (name: string, labels: Record<string, string> | undefined) =>
    /kafka-chaos/.test(name) || labels?.['kafka-chaos.owner'] !== undefined;
  return [
    ...containers
      .filter((each) => ours(each.Names.join(), each.Labels))
      .map((each) => `container ${each.Names[0]}`),
    ...networks.filter((each) => ours(each.Name, each.Labels)).map((each) => `network ${each.Name}`),
    ...(volumes.Volumes ?? [])
      .filter((each) => ours(each.Name, each.Labels))
      .map((each) => `volume ${each.Name}`),
  ];
}

/** The names of the Compose projects that were created from files in this folder. */
export async function listOwnProjects(): Promise<string[]> {
  const containers = await docker.listContainers({ all: true });
  const own = containers.filter(({ Labels }) =>
    Labels['com.docker.compose.project.working_dir']?.startsWith(`${import.meta.dirname}/`),
  );
  return [...new Set(own.map(({ Labels }) => Labels['com.docker.compose.project']!))];
}

/** The resources of a Compose project, in the order in which they can be removed. */
export async function findProject(name = composeProject): Promise<{
  containers: string[];
  networks: string[];
  volumes: string[];
}> {
  const filters = { label: [`com.docker.compose.project=${name}`] };
  const [containers, networks, volumes] = await Promise.all([
    docker.listContainers({ all: true, filters }),
    docker.listNetworks({ filters }),
    docker.listVolumes({ filters }),
  ]);
  return {
    containers: containers.map((container) => container.Id),
    networks: networks.map((network) => network.Name),
    volumes: volumes.Volumes.map((volume) => volume.Name),
  };
}

/** Kills the first running container whose name matches. */
export async function killContainer(name: RegExp): Promise<void> {
  const containers = await docker.listContainers();
  const victim = containers.find(({ Names }) => name.test(Names[0]!))!;
  await docker.getContainer(victim.Id).kill();
}
