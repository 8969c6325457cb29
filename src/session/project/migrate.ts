import { basename, extname } from 'node:path';
import {
  findSuccessor,
  renameMeasurePart,
  renameOption,
  renameSuite,
} from '../../base/compatibility/names.ts';
import { isMap } from '../../base/text/parse-yaml.ts';
import type { Field } from './field.ts';

type Rename = (name: string) => string;

/** Gives the keys and values of a project file their present names. The lines stay. */
export function migrateProject(file: Field): Field {
  const suites = isMap(file.data) && isMap(file.data.suites) ? file.data.suites : {};
  const ownFiles = Object.values(suites)
    .flat()
    .join()
    .split(/\s*,\s*/)
    .filter(extname);
  const ownNames = [...Object.keys(suites), ...ownFiles.map((path) => basename(path, extname(path)))];
  const unlessOwn =
    (rename: Rename): Rename =>
    (name) =>
      ownNames.includes(name) ? name : rename(name);
  const renameExperiment = unlessOwn(findSuccessor);
  /** By the key above them. */
  const keysIn = new Map([
    ['accept', renameExperiment],
    ['limits', renameMeasurePart],
    ['suites', String],
  ]);
  const valuesOf = new Map([
    ['suite', unlessOwn(renameSuite)],
    ['steadiness', renameExperiment],
    ['measure', renameMeasurePart],
  ]);
  const migrate = (field: Field, above: string): Field => {
    const key = (keysIn.get(above) ?? renameOption)(field.key);
    const rename = above === 'suites' ? renameExperiment : valuesOf.get(key);
    const isList = Array.isArray(field.data);
    return {
      ...field,
      key,
      data: rename && typeof field.data === 'string' ? field.data.replaceAll(/[^\s,]+/g, rename) : field.data,
      listChildren: () => field.listChildren().map((child) => migrate(child, isList ? above : key)),
    };
  };
  return migrate(file, '');
}
