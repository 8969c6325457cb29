/** Files that export data, such as an experiment or a study: how they are found, loaded and validated. */
import { isUtf8 } from 'node:buffer';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { z } from 'zod';
import { UsageError } from '../../base/errors.ts';
import { removeControls } from '../../base/text/controls.ts';
import { importFile } from './import-file.ts';

export const milliseconds = z.int().positive().describe('in ms');
/** A text that terminals show. */
export const prose = z.string().min(1).overwrite(removeControls);
export const kebabCase = z
  .string()
  .regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'must be in kebab-case, such as kill-leader');

export function isPath(nameOrPath: string): boolean {
  return /[/\\]|\.[mc]?[jt]s$/.test(nameOrPath);
}

/** It has no suggestions yet, because a search has to load all experiments: see `addSuggestions`. */
export class UnknownExperimentError extends UsageError {
  readonly typed: string;

  constructor(typed: string) {
    super(`there is no experiment "${typed}"`);
    this.typed = typed;
  }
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
  return module.default;
}
