/** The keys whose commands can run in a service of the Compose project. */
import { isMap } from '../../base/text/parse-yaml.ts';
import { assignment, parseCommand, placePrefix } from '../../features/service/command.ts';
import { type Field, readItems, readProse, readValue } from './field.ts';
import type { NamedOption } from './option-keys.ts';
import { relocateCommand } from './paths.ts';

export const placedKeys = ['after-start', 'input-command', 'output-command'];

/** @param isInStore whether a command that names no place runs in the store */
export function readPlacedCommands(
  field: Field,
  { option }: NamedOption,
  folder: string,
  isInStore: boolean,
): string | string[] | undefined {
  const relocate = (text: string): string => {
    const { service, line } = parseCommand(text, isInStore ? 'store' : undefined);
    if (service !== undefined) return text;
    const [, variable, inner = line] = assignment.exec(line) ?? [];
    const moved = relocateCommand(inner, folder);
    return text.slice(0, -line.length) + (variable === undefined ? moved : `${variable}=$(${moved})`);
  };
  const read = (item: Field): string => readValue(joinPlace(item), relocate);
  if (!option.isList) return read(field);
  return readItems(field).length === 0 ? undefined : readItems(field).map(read);
}

/** Without quotes, YAML reads `db: psql` as a map. */
function joinPlace(field: Field): Field {
  const [only, second] = isMap(field.data) ? field.listChildren() : [];
  if (only === undefined || second !== undefined || !placePrefix.test(`${only.key}: `)) return field;
  return { ...field, data: `${only.key}: ${readProse(only)}` };
}
