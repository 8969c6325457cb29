import { readFileSync } from 'node:fs';
import { parseJsonIfValid } from './text/parse-json.ts';

export function readIfExists(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}

/** Returns undefined for a missing or invalid file. */
export const readJsonIfValid = (path: string) => parseJsonIfValid(readIfExists(path) ?? '');
