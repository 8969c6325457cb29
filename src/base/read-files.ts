/** Reads files that may be missing. */
import { readFileSync } from 'node:fs';

export function readIfExists(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}
