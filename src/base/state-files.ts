/** Files that tell a later command what a killed process has left. */
import { readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { writeFiles } from './write-files.ts';

type Subject = 'attached' | 'watched' | 'boots';

const findFolder = (subject: Subject) =>
  join(process.env.XDG_STATE_HOME || join(homedir(), '.local/state'), 'kafka-chaos', subject);

export const nameStateFile = (subject: Subject, name: string): string =>
  join(findFolder(subject), `${name}.json`);

/** There is always a whole file, also after a crash of the machine. */
export function writeStateFile(path: string, content: unknown): void {
  // A repair needs the real commands of cluster.yaml, which can contain secrets.
  writeFiles([{ path, content: JSON.stringify(content), mode: 0o600 }], {
    createsFolders: true,
    flush: true,
  });
}

export function listStateFiles(subject: Subject): string[] {
  const folder = findFolder(subject);
  try {
    return readdirSync(folder).flatMap((name) => (name.endsWith('.json') ? join(folder, name) : []));
  } catch {
    // There was none yet.
    return [];
  }
}
