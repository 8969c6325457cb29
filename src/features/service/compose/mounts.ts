/**
 * Decides what a container gets in place of a path of the team's machine. A read-only mount does not prevent
 * connections to a socket, and a socket can appear in a folder at any time. So folders are copied.
 */
import { accessSync, constants, lstatSync, readdirSync, realpathSync, type Stats, statSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { shortenPath } from '../../../base/shorten-path.ts';
import { type ComposeService, type Mount, unescapeDollars } from './model.ts';

/** Where databases keep their data, and services their logs. */
const dataFolder = /^\/(var\/(lib|opt|log)|bitnami)\/|\/((pg|ora|cockroach-)?data(\/db)?|logs?)\/?$/;
const databaseFolder = /^\/(var\/(lib|opt)|bitnami)\/|(pg|ora|cockroach-)data|\/data\/db/;
const logFolder = /\/logs?(\/|$)/;
/** These are judged by name, because the engine can be in a virtual machine. */
const systemPath = /\.sock$|^(\/var)?(\/run(\/.*)?|\/?)$|^\/(proc|sys)(\/|$)|^\/dev$/;
const harmlessDevice = /^\/dev\/(null|zero|u?random)$/;

/** A folder is copied for each run. A source tree with its dependencies must fit. */
export const copyLimits = { entries: 200_000, bytes: 1e9 };

export interface Folder {
  /** Its files, folders and links, by relative path. Undefined if it is too large to be copied. */
  entries: string[] | undefined;
  /** Describes each of the other entries, such as "the socket db/.s.PGSQL.5432". */
  omitted: string[];
}

/** By the `source` of their mounts. */
export type Folders = ReadonlyMap<string, Folder>;

/** Storage that the engine creates is `own`. */
export function classifyMount(mount: Mount): 'own' | 'data' | 'file' | 'folder' | 'unsafe' {
  const { type, source = '', target, read_only } = mount;
  if (type !== 'bind') return ['volume', 'tmpfs', 'image'].includes(type) ? 'own' : 'unsafe';
  const path = unescapeDollars(source);
  const found = statSync(path, { throwIfNoEntry: false });
  if (found?.isFile() || harmlessDevice.test(path)) return 'file';
  if (systemPath.test(path)) return 'unsafe';
  if (found === undefined) return 'data';
  if (!found.isDirectory() || systemPath.test(realpathSync(path))) return 'unsafe';
  return !read_only && dataFolder.test(target) ? 'data' : 'folder';
}

/** @returns the `source` of each mounted folder whose content the service gets */
export const listFolders = ({ volumes = [] }: ComposeService): string[] =>
  volumes.filter((mount) => classifyMount(mount) === 'folder').map(({ source }) => source!);

/** A database starts empty, even if another service gets a copy of its files. */
export const isCopied = (mount: Mount, folders: Folders): boolean =>
  folders.get(mount.source ?? '')?.entries !== undefined &&
  (classifyMount(mount) === 'folder' || !databaseFolder.test(mount.target));

/** The mounts that lose files which the service may need. It needs no earlier logs or database files. */
export const listEmptiedMounts = ({ volumes = [] }: ComposeService, folders: Folders): Mount[] =>
  volumes
    .filter((mount) => classifyMount(mount) === 'data' && !isCopied(mount, folders))
    .filter(({ target }) => !databaseFolder.test(target) && !logFolder.test(target))
    .filter(({ source }) => hasFiles(unescapeDollars(source!)));

function hasFiles(folder: string): boolean {
  try {
    return readdirSync(folder).some((name) => !name.startsWith('.git'));
  } catch {
    // It is missing, or a container has created it as another user.
    return false;
  }
}

/** Links are not followed: in a container, they lead to the container's own files. */
export async function scanFolder(source: string, signal: AbortSignal): Promise<Folder> {
  const root = unescapeDollars(source);
  const entries: string[] = [];
  const omitted: string[] = [];
  let bytes = 0;
  const isSmall = (): boolean => entries.length <= copyLimits.entries && bytes <= copyLimits.bytes;
  const visit = async (name: string, stats: Stats | undefined): Promise<void> => {
    // It has just been deleted.
    if (stats === undefined) return;
    const path = join(root, name);
    const kind = describeUncopyable(path, stats);
    if (kind !== undefined) return void omitted.push(`the ${kind} ${shortenPath(path)}`);
    entries.push(name);
    if (stats.isFile()) bytes += stats.size;
    if (!stats.isDirectory()) return;
    signal.throwIfAborted();
    for (const child of await readdir(path))
      if (isSmall()) await visit(join(name, child), lstatSync(join(path, child), { throwIfNoEntry: false }));
  };
  await visit('.', statSync(root));
  return { entries: isSmall() ? entries : undefined, omitted };
}

function describeUncopyable(path: string, stats: Stats): string | undefined {
  if (stats.isSymbolicLink()) return undefined;
  if (stats.isSocket()) return 'socket';
  if (!stats.isFile() && !stats.isDirectory()) return stats.isFIFO() ? 'pipe' : 'device';
  try {
    accessSync(path, stats.isFile() ? constants.R_OK : constants.R_OK | constants.X_OK);
    return undefined;
  } catch {
    return stats.isFile() ? 'unreadable file' : 'unreadable folder';
  }
}
