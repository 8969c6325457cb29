import { existsSync, statSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../../base/errors.ts';
import type { ComposeFiles } from './project.ts';
import { rememberEnvFiles } from './secrets.ts';

const defaultNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

/** For messages. */
export const nameFiles = (written: ComposeFiles): string =>
  [written]
    .flat()
    .map((path) => (path === '.' ? 'this folder' : path))
    .join(' + ');

/**
 * A folder stands for the files that Compose reads there. Several files are taken as they are, like `-f`.
 * @returns also the folder whose `.env` applies
 * @throws UsageError if one does not exist
 */
export function findFiles(written: ComposeFiles): { files: string[]; folder: string } {
  const paths = [written].flat();
  const missing = paths.find((path) => !existsSync(path));
  if (missing !== undefined) throw new UsageError(`the Compose file ${missing} does not exist`);
  const first = paths[0]!;
  if (paths.length > 1 || isFolder(first))
    return {
      files: paths.flatMap((path) => (isFolder(path) ? listFilesIn(path) : path)),
      folder: isFolder(first) ? first : dirname(first),
    };
  // A COMPOSE_FILE without this file is about another project.
  for (const folder of [dirname(first), '.']) {
    const files = readFileVariable(folder);
    if (files?.includes(resolve(first))) return { files, folder };
  }
  return { files: addOverride(first), folder: dirname(first) };
}

function listFilesIn(folder: string): string[] {
  const found = defaultNames.map((name) => join(folder, name)).find(existsSync);
  const files = readFileVariable(folder) ?? (found === undefined ? undefined : addOverride(found));
  if (files === undefined)
    throw new UsageError(`${nameFiles(folder)} has no compose.yaml; name your Compose file in --compose`);
  return files;
}

function readFileVariable(folder: string): string[] | undefined {
  const { COMPOSE_FILE: list, COMPOSE_PATH_SEPARATOR: separator } = rememberEnvFiles(folder);
  return list ? list.split(separator || delimiter).map((path) => resolve(folder, path)) : undefined;
}

/** Compose adds the override file by itself only if no file is named. */
function addOverride(file: string): string[] {
  const overrides = ['yml', 'yaml'].map((type) => file.replace(/(\.ya?ml)?$/, `.override.${type}`));
  return [file, overrides.find(existsSync) ?? []].flat();
}
