/**
 * Starts a container whose ports are published on the engine's 127.0.0.1.
 *
 * kafka-chaos chooses their numbers. If Docker Desktop chooses them, it can leave some ports unpublished
 * (docker/desktop-feedback#338), or give them other numbers inside its virtual machine (docker/for-mac#5588),
 * where Java clients and the relay connect.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import type Docker from 'dockerode';
import pRetry from 'p-retry';
import { EnvironmentError } from '../../base/errors.ts';
import { containerName } from './container.ts';
import { ownerLabels } from './engine/ownership.ts';
import { readableLog } from './logs.ts';

export interface PublishingContainer {
  container: Docker.Container;
  /** The port on 127.0.0.1 for a port of the container. */
  publishedPort(port: number): number;
  /** In the engine's default network. */
  address: string;
}

/** Another attempt has other ports. */
class PortError extends EnvironmentError {}

/** As Docker, Docker Desktop and Podman say it. */
const portIsTaken = /port is already allocated|address already in use|ports are not available/i;
/** Docker Desktop can report a port a moment after the start. */
const reportRetries = { retries: 10, minTimeout: 100, factor: 1 };

/**
 * @param name is unique within the cluster
 * @throws EnvironmentError if the ports are not published after several attempts
 */
export function startWithPorts(
  docker: Docker,
  cluster: string,
  name: string,
  options: Omit<Docker.ContainerCreateOptions, 'HostConfig'>,
  ports: readonly number[],
): Promise<PublishingContainer> {
  const identity = { name: containerName(cluster, name), Labels: ownerLabels(cluster) };
  return pRetry(() => tryStart(docker, { ...options, ...identity }, ports), {
    retries: 8,
    minTimeout: 0,
    shouldRetry: ({ error }) => error instanceof PortError,
  });
}

/** Without Testcontainers, which would wait 10 s for a port that is not published. */
async function tryStart(
  docker: Docker,
  options: Docker.ContainerCreateOptions,
  ports: readonly number[],
): Promise<PublishingContainer> {
  const free = await findFreePorts(ports.length);
  const publishedPort = (port: number): number => free[ports.indexOf(port)]!;
  const bind = (port: number) => [{ HostIp: '127.0.0.1', HostPort: String(publishedPort(port)) }];
  const container = await docker.createContainer({
    ...options,
    ExposedPorts: Object.fromEntries(ports.map((port) => [`${port}/tcp`, {}])),
    HostConfig: {
      ...readableLog,
      NetworkMode: 'bridge',
      PortBindings: Object.fromEntries(ports.map((port) => [`${port}/tcp`, bind(port)])),
    },
  });
  try {
    await container.start();
    return {
      container,
      publishedPort,
      address: await pRetry(() => readAddress(container, ports), reportRetries),
    };
  } catch (cause) {
    await container.remove({ force: true, v: true });
    const { message } = cause as Error;
    if (!portIsTaken.test(message)) throw cause;
    throw new PortError(`found no free ports for the container ${options.name}: ${message}`, { cause });
  }
}

/** @throws EnvironmentError unless the container runs, and has all its ports */
async function readAddress(container: Docker.Container, ports: readonly number[]): Promise<string> {
  const { NetworkSettings, Name } = await inspectRunning(container);
  if (!ports.every((port) => NetworkSettings.Ports[`${port}/tcp`]?.length))
    throw new PortError(`the engine did not publish all ports of the container ${Name}; restart the engine`);
  return Object.values(NetworkSettings.Networks)[0]!.IPAddress;
}

/** @throws EnvironmentError if a container that has just started has exited */
export async function inspectRunning(container: Docker.Container): Promise<Docker.ContainerInspectInfo> {
  const details = await container.inspect();
  const { Name, State, Config } = details;
  if (State.Running) return details;
  throw new EnvironmentError(
    `the container ${Name} exited with status ${State.ExitCode} at its start; if another version of kafka-chaos has just replaced the image ${Config.Image}, run the two one after the other`,
  );
}

/** They are free on this machine. An engine on another machine may still refuse one. */
async function findFreePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  try {
    await Promise.all(servers.map((server) => once(server, 'listening')));
    return servers.map((server) => (server.address() as AddressInfo).port);
  } finally {
    for (const server of servers) server.close();
  }
}
