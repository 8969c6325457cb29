/** The keys whose commands can name the place where they run. */
import { isMap } from '../../base/text/parse-yaml.ts';
import type { Option } from '../options/option.ts';
import { type Field, readItems, readProse, readValue } from './field.ts';
import { relocateCommand } from './paths.ts';

/** @param keys those of the file that can decide the place */
export function readPlacedCommands(
  field: Field,
  { place, isList }: Option,
  folder: string,
  keys: readonly string[],
): string | string[] | undefined {
  const relocate = (text: string): string =>
    place!.mapLocal(text, (each) => relocateCommand(each, folder), keys);
  const read = (item: Field): string => readValue(joinPlace(item, place!.prefix), relocate);
  if (!isList) return read(field);
  return readItems(field).length === 0 ? undefined : readItems(field).map(read);
}

/** Without quotes, YAML reads `db: psql` as a map. */
function joinPlace(field: Field, prefix: RegExp): Field {
  const [only, second] = isMap(field.data) ? field.listChildren() : [];
  if (only === undefined || second !== undefined || !prefix.test(`${only.key}: `)) return field;
  return { ...field, data: `${only.key}: ${readProse(only)}` };
}
