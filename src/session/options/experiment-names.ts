import { readdirSync } from 'node:fs';
import { join, parse } from 'node:path';
import { once } from '../../base/memoize.ts';

/** The built-in experiments have the names of their files. Loading them would take seconds. */
export const listExperimentNames = once((): readonly string[] =>
  readdirSync(join(import.meta.dirname, '../../../experiments'), {
    recursive: true,
    encoding: 'utf8',
  })
    .filter((file) => /\.[jt]s$/.test(file) && !file.startsWith('studies'))
    .map((file) => parse(file).name),
);
