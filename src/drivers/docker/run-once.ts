import type Docker from 'dockerode';
import { ownerLabels } from './engine/ownership.ts';
import { followLog, readableLog } from './logs.ts';
import { type ContainerFile, tarOf } from './tar.ts';

export interface Ended {
  status: number;
  lines: string[];
  container: Docker.Container;
}

interface Program {
  image: string;
  /** The program and its arguments. */
  command: readonly string[];
  files: readonly ContainerFile[];
  env?: Readonly<Record<string, string>>;
  network?: string;
  /** Capabilities, devices and security options. */
  permissions?: Docker.HostConfig;
}

/**
 * Runs a program in a container, by default without a network.
 * @param use reads the results before the container is removed
 */
export async function runOnce<Result>(
  docker: Docker,
  { image, command, files, env = {}, network = 'none', permissions }: Program,
  use: (ended: Ended) => Promise<Result> | Result,
): Promise<Result> {
  const container = await docker.createContainer({
    Image: image,
    Entrypoint: [command[0]!],
    Cmd: command.slice(1),
    Env: Object.entries(env).map(([name, value]) => `${name}=${value}`),
    Labels: ownerLabels(),
    // A JVM looks up its own host name. Without a network, only this name needs no name server.
    ...(network === 'none' && { Hostname: 'localhost' }),
    HostConfig: { NetworkMode: network, ...readableLog, ...permissions },
  });
  try {
    if (files.length > 0) await container.putArchive(tarOf(files), { path: '/' });
    await container.start();
    const lines = await Array.fromAsync(followLog(container));
    const { StatusCode: status } = await container.wait();
    return await use({ status, lines, container });
  } finally {
    await container.remove({ force: true, v: true });
  }
}
