import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { readJsonIfValid } from '../../../base/read-files.ts';

export interface EngineAddress {
  uri: string;
  /** Where the address comes from, for messages. */
  how: string;
  /** Whether the user chose this engine, so that no other may be used. */
  chosen: boolean;
  /** The folder with ca.pem, cert.pem and key.pem, if DOCKER_CERT_PATH does not name it. */
  certificates?: string;
}

/** Connecting overwrites the variable, and a child process has to find the engine in the same way. */
export const originalDockerHost = process.env.DOCKER_HOST;

/** The address in DOCKER_HOST, if this process wrote it there. */
let used: EngineAddress | undefined;

/** Sets the variables of this process, so that Testcontainers and child processes find the same engine. */
export function useAddress(address: EngineAddress): void {
  used = address;
  Object.assign(process.env, toVariables(address));
}

export const toVariables = ({ uri, certificates }: EngineAddress): Record<string, string> => ({
  DOCKER_HOST: uri,
  ...(certificates && { DOCKER_CERT_PATH: certificates, DOCKER_TLS_VERIFY: '1' }),
});

const systemSocket = '/var/run/docker.sock';

/** Whether it is the address of the Docker that Linux distributions install. */
export const isSystemAddress = ({ uri }: EngineAddress): boolean => uri === `unix://${systemSocket}`;

export const getConfigFolder = (): string => process.env.DOCKER_CONFIG || join(homedir(), '.docker');

/**
 * Returns the address from DOCKER_HOST or else from the current Docker context. Without them, returns the
 * default sockets of the system, of Docker Desktop, of rootless Docker and of Podman.
 */
export function findEngineAddresses(): EngineAddress[] {
  const { DOCKER_HOST, DOCKER_TLS_VERIFY, DOCKER_CERT_PATH, XDG_RUNTIME_DIR } = process.env;
  // The user did not choose it, so the engine may be started again if it has stopped.
  if (used !== undefined && DOCKER_HOST === used.uri) return [used];
  if (DOCKER_HOST) {
    const tls = DOCKER_TLS_VERIFY && !DOCKER_CERT_PATH ? findCertificates(getConfigFolder()) : {};
    return [{ uri: DOCKER_HOST, how: 'DOCKER_HOST', chosen: true, ...tls }];
  }
  const context = findCurrentContext();
  if (context !== undefined) return [context];
  if (process.platform === 'win32') {
    return [{ uri: 'npipe:////./pipe/docker_engine', how: 'the default named pipe', chosen: false }];
  }
  const rootless = XDG_RUNTIME_DIR || `/run/user/${process.getuid!()}`;
  const sockets = [
    { path: systemSocket, how: 'the system socket' },
    ...(process.getuid!() === 0 ? [{ path: '/run/podman/podman.sock', how: "Podman's system socket" }] : []),
    { path: join(homedir(), '.docker/run/docker.sock'), how: "Docker Desktop's socket" },
    { path: join(homedir(), '.docker/desktop/docker.sock'), how: "Docker Desktop's socket" },
    { path: join(rootless, 'docker.sock'), how: 'the rootless Docker socket' },
    { path: join(rootless, 'podman/podman.sock'), how: "Podman's socket" },
  ];
  return sockets.map(({ path, how }) => ({ uri: `unix://${path}`, how: `${how} ${path}`, chosen: false }));
}

/** The context "default" means the system's socket. */
function findCurrentContext(): EngineAddress | undefined {
  const folder = getConfigFolder();
  const name = process.env.DOCKER_CONTEXT || readJsonIfValid(join(folder, 'config.json'))?.currentContext;
  if (typeof name !== 'string' || name === '' || name === 'default') return undefined;
  const id = createHash('sha256').update(name).digest('hex');
  const uri = readJsonIfValid(join(folder, 'contexts/meta', id, 'meta.json'))?.Endpoints?.docker?.Host;
  if (typeof uri !== 'string') return undefined;
  const tls = findCertificates(join(folder, 'contexts/tls', id, 'docker'));
  return { uri, how: `the Docker context "${name}"`, chosen: true, ...tls };
}

const findCertificates = (folder: string) =>
  existsSync(join(folder, 'ca.pem')) ? { certificates: folder } : {};
