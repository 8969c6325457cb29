/** The TCP connections of processes: from /proc, and from `lsof` on macOS. */
import { readdir, readFile, readlink } from 'node:fs/promises';
import { SocketAddress } from 'node:net';
import { runSync } from './launch.ts';
import { isLoopback } from './loopback.ts';
import { hasProcFolder, listTree } from './process-table.ts';
import { captureCommand } from './run-command.ts';

export interface Destination {
  /** An IP address, without brackets. */
  host: string;
  port: number;
}

interface TcpSocket {
  /** As `listOpenFiles` names it. */
  file: string;
  localPort: number;
  /** Its port is 0 for a socket that listens. */
  remote: Destination;
}

const lsof = ['lsof', '-nP', '-a', '-iTCP', '-Fn'];

/** The ports that a process is connected to. Empty if the system does not show them to this user. */
export async function listRemotePorts(pid: number): Promise<number[]> {
  if (!hasProcFolder()) return parseLsof(runSync([...lsof, `-p${pid}`]).stdout ?? '').map(({ port }) => port);
  const files = await listOpenFiles([pid]);
  return (await listSockets(pid)).filter(({ file }) => files.has(file)).map(({ remote }) => remote.port);
}

/**
 * Leaves out connections to the processes themselves, and to this process, which listens at the ports that a
 * Compose file publishes.
 * @returns a function that lists where these process groups are connected. It may skip earlier findings.
 */
export function followConnections(
  listGroups: () => number[],
  isOfInterest: (destination: Destination) => boolean,
): () => Promise<Destination[]> {
  if (!hasProcFolder()) return async () => (await askLsof(listGroups())).filter(isOfInterest);
  const examined = new Set<string>();
  return async () => {
    const sockets = await listSockets(process.pid);
    const added = sockets.filter(
      ({ remote, file }) => remote.port > 0 && !examined.has(file) && isOfInterest(remote),
    );
    if (added.length === 0) return [];
    for (const { file } of added) examined.add(file);
    const ofGroups = await listOpenFiles(listGroups().flatMap(listTree));
    const ofThisProcess = await listOpenFiles([process.pid]);
    const ownPorts = sockets
      .filter(({ remote, file }) => remote.port === 0 && (ofGroups.has(file) || ofThisProcess.has(file)))
      .map(({ localPort }) => localPort);
    return added
      .flatMap(({ file, remote }) => (ofGroups.has(file) ? remote : []))
      .filter(({ host, port }) => !(isLoopback(host) && ownPorts.includes(port)));
  };
}

/** Leaves out all connections to loopback, because it does not look for their listeners. */
async function askLsof(groups: readonly number[]): Promise<Destination[]> {
  if (groups.length === 0) return [];
  const { stdout } = await captureCommand([...lsof, `-g${groups.join(',')}`]);
  return parseLsof(stdout).filter(({ host }) => !isLoopback(host));
}

const parseLsof = (output: string): Destination[] =>
  Array.from(output.matchAll(/->\[?(.*?)\]?:(\d+)$/gm), ([, host, port]) => ({
    host: host!,
    port: Number(port),
  }));

async function listOpenFiles(pids: readonly number[]): Promise<Set<string>> {
  const list = async (folder: string): Promise<string[]> => {
    const descriptors = await readdir(folder).catch(() => []);
    return await Promise.all(descriptors.map((each) => readlink(`${folder}/${each}`).catch(() => '')));
  };
  return new Set((await Promise.all(pids.map((pid) => list(`/proc/${pid}/fd`)))).flat());
}

/** The sockets of all processes in the network namespace of this process. */
async function listSockets(pid: number): Promise<TcpSocket[]> {
  const read = (table: string) => readFile(`/proc/${pid}/net/${table}`, 'utf8').catch(() => '');
  const tables = await Promise.all(['tcp', 'tcp6'].map(read));
  const rows = tables.join('').matchAll(/^ *\d+: \w+:(\w+) (\w+):(\w+)(?: +\S+){6} +(\d+)/gm);
  return Array.from(rows, ([, localPort, host, remotePort, inode]) => ({
    file: `socket:[${inode}]`,
    localPort: Number.parseInt(localPort!, 16),
    // The kernel prints an address as little-endian words of four bytes.
    remote: { host: formatHost(Buffer.from(host!, 'hex').swap32()), port: Number.parseInt(remotePort!, 16) },
  }));
}

/** @param bytes 4 or 16, in network order */
export function formatHost(bytes: Buffer): string {
  if (bytes.length === 4) return bytes.join('.');
  const address = bytes.toString('hex').match(/.{4}/g)!.join(':');
  return new SocketAddress({ address, family: 'ipv6' }).address.replace(/^::ffff:(?=\d+\.)/, '');
}
