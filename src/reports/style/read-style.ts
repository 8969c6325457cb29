/** The style sheets, for pages and pictures that are not bundled. */
import { readFileSync } from 'node:fs';

/** @param path from src/ */
export function readStyle(path: string): string {
  return readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
}
