import { relative } from 'node:path';

/** Relative, as the user would type it, if the folder is below the current one. */
export function shortenPath(path: string): string {
  const below = relative('', path);
  return below.startsWith('..') ? path : below || '.';
}
