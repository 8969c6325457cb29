/** The TCP connections of processes: from /proc, and from `lsof` on macOS. */
import { readdir, readlink } from 'node:fs/promises';
import { runSync } from './launch.ts';
import { hasProcFolder } from './process-table.ts';
import { readIfExists } from './read-files.ts';

/** The ports that a process is connected to. Empty if the system does not show them to this user. */
export async function listRemotePorts(pid: number): Promise<number[]> {
  if (!hasProcFolder()) {
    const { stdout } = runSync(['lsof', '-nP', '-a', '-iTCP', `-p${pid}`, '-Fn']);
    return Array.from((stdout ?? '').matchAll(/->.*:(\d+)$/gm), ([, port]) => Number(port));
  }
  const folder = `/proc/${pid}`;
  const descriptors = await readdir(`${folder}/fd`).catch(() => []);
  const files = new Set(
    await Promise.all(descriptors.map((each) => readlink(`${folder}/fd/${each}`).catch(() => ''))),
  );
  // These tables also have the sockets of all other processes.
  return ['tcp', 'tcp6']
    .flatMap((table) => readIfExists(`${folder}/net/${table}`)?.split('\n') ?? [])
    .flatMap((row) => {
      const { 2: remote, 9: inode } = row.trim().split(/\s+/);
      return files.has(`socket:[${inode}]`) ? Number.parseInt(remote!.split(':')[1]!, 16) : [];
    });
}
