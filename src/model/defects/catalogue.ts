/** Reads the catalogue of Kafka's known defects. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from '../../base/installation.ts';
import { once } from '../../base/memoize.ts';
import type { About, Defect } from './defect.ts';

export interface Catalogue extends About {
  defects: readonly Defect[];
  /** The releases that a team's brokers can run, oldest first. The default is all `releases`. */
  offered?: readonly string[];
}

export const catalogueFolder: string = join(packageFolder, 'defects');
export const aboutFile = 'about.json';

export const listEntryFiles = (folder: string): string[] =>
  readdirSync(folder).filter((name) => name.endsWith('.json') && name !== aboutFile);

/** A unit test validates the files, so that no command has to spend time on that. */
export const readCatalogue: () => Catalogue = once(() => {
  const read = (name: string) => JSON.parse(readFileSync(join(catalogueFolder, name), 'utf8'));
  return { ...read(aboutFile), defects: listEntryFiles(catalogueFolder).map(read) };
});
