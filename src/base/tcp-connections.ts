/** The TCP connections of processes: from /proc, and from `lsof` on macOS. */
import { readdir, readFile, readlink } from 'node:fs/promises';
import { SocketAddress } from 'node:net';
import { runSync } from './launch.ts';
import { hasProcFolder } from './process-table.ts';

export interface TcpSocket {
  /** As `listOpenFiles` names it. */
  file: string;
  localPort: number;
  /** 0 for a socket that listens. */
  remotePort: number;
  getRemoteHost(): string;
}

/** The ports that a process is connected to. Empty if the system does not show them to this user. */
export async function listRemotePorts(pid: number): Promise<number[]> {
  if (!hasProcFolder()) {
    const { stdout } = runSync(['lsof', '-nP', '-a', '-iTCP', `-p${pid}`, '-Fn']);
    return Array.from((stdout ?? '').matchAll(/->.*:(\d+)$/gm), ([, port]) => Number(port));
  }
  const files = await listOpenFiles([pid]);
  return (await listSockets(pid)).filter(({ file }) => files.has(file)).map(({ remotePort }) => remotePort);
}

/** Empty without /proc. */
export async function listOpenFiles(pids: readonly number[]): Promise<Set<string>> {
  const list = async (folder: string): Promise<string[]> => {
    const descriptors = await readdir(folder).catch(() => []);
    return await Promise.all(descriptors.map((each) => readlink(`${folder}/${each}`).catch(() => '')));
  };
  return new Set((await Promise.all(pids.map((pid) => list(`/proc/${pid}/fd`)))).flat());
}

/** The sockets of all processes in the network namespace of this process. Empty without /proc. */
export async function listSockets(pid: number): Promise<TcpSocket[]> {
  const read = (table: string) => readFile(`/proc/${pid}/net/${table}`, 'utf8').catch(() => '');
  const tables = await Promise.all(['tcp', 'tcp6'].map(read));
  const rows = tables.join('').matchAll(/^ *\d+: \w+:(\w+) (\w+):(\w+)(?: +\S+){6} +(\d+)/gm);
  return Array.from(rows, ([, localPort, host, remotePort, inode]) => ({
    file: `socket:[${inode}]`,
    localPort: Number.parseInt(localPort!, 16),
    remotePort: Number.parseInt(remotePort!, 16),
    getRemoteHost: () => decodeHost(host!),
  }));
}

/** The kernel prints an address as little-endian words of four bytes. */
function decodeHost(hex: string): string {
  const bytes = Buffer.from(hex, 'hex').swap32();
  if (bytes.length === 4) return bytes.join('.');
  const address = bytes.toString('hex').match(/.{4}/g)!.join(':');
  return new SocketAddress({ address, family: 'ipv6' }).address.replace(/^::ffff:(?=\d+\.)/, '');
}
