import type { Agent } from 'node:http';
import { inspect } from 'node:util';
import type Docker from 'dockerode';
import { deferClass } from '../../../base/defer.ts';
import { EnvironmentError } from '../../../base/errors.ts';
import { http } from '../../../base/http.ts';
import { withLock } from '../../../base/lock.ts';
import { findProgram } from '../../../base/run-command.ts';
import type { Say } from '../../../base/say.ts';
import {
  type EngineAddress,
  findEngineAddresses,
  isSystemAddress,
  toVariables,
  useAddress,
} from './address.ts';
import { startDaemon } from './daemon.ts';
import {
  ensurePrograms,
  findInstallObstacle,
  findStartObstacle,
  type Machine,
  PackageConflictError,
  thisMachine,
} from './install.ts';

const answerTimeoutMs = 10_000;

export interface EngineConnection {
  docker: Docker;
  address: EngineAddress;
}

interface EngineRequest {
  install: boolean;
  say: Say;
  /** Called before the engine is installed, to start other work meanwhile. */
  onInstall?(): void;
}

/**
 * Connects to a Docker engine. With `install`, root on Debian or Ubuntu gets a missing engine installed and a
 * stopped engine started; `say` reports it first.
 * @throws EnvironmentError that says what to install or start
 */
export async function connectEngine({ install, say, onInstall }: EngineRequest): Promise<Docker> {
  const running = await reachEngine();
  if (running !== undefined) return use(running);
  if (!install) throw new EnvironmentError(`cannot connect to Docker; ${adviseInstall()}`);
  return withLock('engine', async () => use((await reachEngine()) ?? (await provideEngine(say, onInstall))));
}

/**
 * Connects to a running engine, and changes nothing on this machine.
 * @returns undefined if no engine runs
 * @throws EnvironmentError if the engine that the user chose does not answer, or the user may not use the
 *   engine
 */
export async function reachEngine(): Promise<EngineConnection | undefined> {
  let obstacle: string | undefined;
  for (const address of findEngineAddresses()) {
    if (address.uri.startsWith('ssh:')) {
      throw new EnvironmentError(
        `${address.how} points to ${address.uri}, but kafka-chaos cannot use Docker over ssh; forward its socket with "ssh -L /tmp/docker.sock:/var/run/docker.sock", and set DOCKER_HOST=unix:///tmp/docker.sock`,
      );
    }
    try {
      const docker = await dockerAt(address);
      await ping(docker);
      return { docker, address };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EACCES') {
        obstacle ??= `you do not have permission to use Docker at ${address.uri}; run "sudo usermod -aG docker $USER" and log in again`;
      }
      if (!address.chosen) continue;
      throw new EnvironmentError(
        `cannot connect to Docker at ${address.uri} (set by ${address.how}): ${(error as Error).message || 'no connection'}`,
      );
    }
  }
  if (obstacle === undefined) return undefined;
  throw new EnvironmentError(obstacle);
}

/** Returns what the user has to do to get a running engine, as one clause. */
export function adviseInstall(machine = thisMachine()): string {
  if (machine.platform !== 'linux') return 'install Docker Desktop and start it';
  if (findProgram('dockerd') !== undefined) {
    const reason = findStartObstacle(machine);
    return reason === undefined
      ? 'Docker is installed but not running; "kafka-chaos setup" or "kafka-chaos run" will start it'
      : `Docker is installed but not running; start it with "systemctl start docker" (${reason})`;
  }
  const reason = findInstallObstacle(machine);
  return reason === undefined
    ? '"kafka-chaos setup" or "kafka-chaos run" will install and start Docker'
    : `${adviseOwnEngine(machine)} (${reason})`;
}

function adviseOwnEngine({ isRoot }: Machine): string {
  if (findProgram('podman') === undefined) return 'install Docker Engine and start it, or set DOCKER_HOST';
  return `start Podman's service with "systemctl ${isRoot ? '' : '--user '}start podman.socket", or install Docker Engine`;
}

async function provideEngine(say: Say, onInstall?: () => void): Promise<EngineConnection> {
  const machine = thisMachine();
  const isInstalled = findProgram('dockerd') !== undefined;
  if ((isInstalled ? findStartObstacle : findInstallObstacle)(machine) !== undefined)
    throw new EnvironmentError(`cannot connect to Docker; ${adviseInstall(machine)}`);
  const address = findEngineAddresses()[0]!;
  // This process has used another engine so far, such as Podman.
  if (!isSystemAddress(address))
    throw new EnvironmentError(`the engine at ${address.how} no longer answers; start it again`);
  if (!isInstalled) {
    onInstall?.();
    await installDocker(machine, say);
  }
  const docker = await dockerAt(address);
  await startDaemon(() => ping(docker), say);
  return { docker, address };
}

async function installDocker(machine: Machine, say: Say): Promise<void> {
  const packages = [
    { program: 'dockerd', package: 'docker.io' },
    { program: 'iptables', package: 'iptables' },
  ];
  try {
    await ensurePrograms(packages, 'to run a Docker engine', say);
  } catch (error) {
    if (!(error instanceof PackageConflictError)) throw error;
    throw new EnvironmentError(`${error.message}; ${adviseOwnEngine(machine)}`, { cause: error });
  }
}

async function ping(docker: Docker): Promise<void> {
  // Dockerode has this option, but its types do not.
  const options = { abortSignal: AbortSignal.timeout(answerTimeoutMs) };
  const ask = docker.version as (options: object) => Promise<Docker.DockerVersion>;
  await ask.call(docker, options);
}

function use({ docker, address }: EngineConnection): Docker {
  useAddress(address);
  return docker;
}

/**
 * Before each request, docker-modem formats its options for a log, with everything that they refer to. The
 * sockets of an agent refer to so much that a run spent a third of its time on that.
 */
class OpaqueAgent extends deferClass<typeof Agent>(() => http.Agent) {
  [inspect.custom]() {
    return 'Agent';
  }
}

/** Dockerode reads DOCKER_HOST together with the variables for TLS and certificates. */
async function dockerAt(address: EngineAddress): Promise<Docker> {
  // It loads gRPC and SSH, which a command without an engine should not wait for.
  const { default: Dockerode } = await import('dockerode');
  const before = process.env;
  process.env = { ...before, ...toVariables(address) };
  try {
    const docker = new Dockerode();
    // An engine that is stopping still answers over old connections, but accepts no new ones.
    const modem = docker.modem as { socketPath?: string; agent?: Agent };
    if (modem.socketPath !== undefined) modem.agent = new OpaqueAgent({ keepAlive: false });
    return docker;
  } finally {
    process.env = before;
  }
}
