/** Files that export data, such as an experiment or a study: how they are found, loaded and validated. */
import { isUtf8 } from 'node:buffer';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { z } from 'zod';
import { renameFields } from '../../base/compatibility/names.ts';
import { UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import { suggestNames } from '../../base/text/suggest.ts';
import { importFile } from './import-file.ts';

export const milliseconds = z.int().positive().describe('in ms');
export const kebabCase = z
  .string()
  .regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'must be in kebab-case, such as kill-leader');

export function isPath(nameOrPath: string): boolean {
  return /[/\\]|\.[mc]?[jt]s$/.test(nameOrPath);
}

const seeList = `"${programName} list" shows all names`;

/** @throws UsageError with the closest names if no item has this name */
export function findByName<T extends { name: string }>(items: readonly T[], name: string, noun: string): T {
  const found = items.find((item) => item.name === name);
  if (found !== undefined) return found;
  const names = items.map((item) => item.name);
  throw new UsageError(`there is no ${noun} "${name}"; ${suggestNames(name, names) || seeList}`);
}

/**
 * Imports a file and returns its default export.
 * @param hint says how to write the file; for the message if nothing is exported
 * @throws UsageError if the file does not exist, cannot be loaded, or has no default export
 */
export async function loadDefaultExport(path: string, hint: string): Promise<unknown> {
  const file = basename(path);
  if (!existsSync(path)) throw new UsageError(`there is no file ${path}`);
  if (statSync(path).isDirectory()) throw new UsageError(`${path} is a folder; specify a file in it`);
  // Node would take other encodings for UTF-8, and change the letters in names.
  if (!isUtf8(readFileSync(path))) throw new UsageError(`${file} is not UTF-8; save the file as UTF-8`);
  let module: { default?: unknown };
  try {
    module = await importFile(path);
  } catch (error) {
    const isData = /^ERR_(UNKNOWN_FILE_EXTENSION|IMPORT_ATTRIBUTE_MISSING)$/.test(
      (error as { code: string }).code,
    );
    if (isData) throw new UsageError(`${file} is not a .ts or .js file; ${hint}`);
    const [reason = ''] = (error as Error).message.split('\n');
    const advice = /index\.ts'/.test(reason) ? "; import from 'kafka-chaos'" : '';
    throw new UsageError(`${file} cannot be loaded: ${reason}${advice}`);
  }
  if (module.default === undefined) throw new UsageError(`${file} has no default export; ${hint}`);
  return renameFields(module.default);
}
