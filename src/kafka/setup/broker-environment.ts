/** Reads the environment variables that configure the images of Apache, Confluent and Bitnami. */

import { lineError } from '../../base/text/parse-yaml.ts';
import { shortenList } from '../../base/text/words.ts';
import { findLine } from '../access/property-lines.ts';
import { type BrokerSettings, collectSettings } from './broker-properties.ts';
import { guessNames, otherVariable, selectSettings, type VariableNames } from './images.ts';

const assignment = /^[ \t]*(?:export +|declare -x )?(KAFKA_\w+)[ \t]*=[ \t]*(?:"([^"]*)"|'([^']*)'|(.*))/gm;
const property = /^[ \t]*[a-z]+(\.[\w-]+)+[ \t]*[=:]/gm;

/** Start scripts can leave a few variables in a properties file, so the more frequent form decides. */
export function isBrokerEnvironment(text: string): boolean {
  const names = Array.from(text.matchAll(assignment), ([, name]) => name!);
  const properties = text.match(property);
  if (properties === null) return names.length > 0;
  return names.filter((name) => !otherVariable.test(name)).length > properties.length;
}

const findNames = (text: string): VariableNames =>
  guessNames(Array.from(text.matchAll(assignment), ([, name]) => name!));

export const findVariablePrefix = (text: string): string => findNames(text).prefix;

export const toVariable = (key: string, prefix: string): string =>
  prefix + key.toUpperCase().replaceAll('_', '__').replaceAll('-', '___').replaceAll('.', '_');

/** @throws UsageError if a value refers to another variable, or a line has the form of server.properties */
export function readBrokerEnvironment(text: string): BrokerSettings {
  const names = findNames(text);
  const { prefix } = names;
  const [stray] = text.matchAll(property);
  if (stray !== undefined)
    throw lineError(
      findLine(text, stray.index),
      `this file has environment variables, so no broker reads this setting; name it ${toVariable(stray[0].slice(0, -1).trim(), prefix)}`,
    );
  const variables = Array.from(text.matchAll(assignment), (match) => ({
    name: match[1]!,
    value: (match[2] ?? match[3] ?? match[4]!.replace(/(^|\s)#.*/, '')).trim(),
    offset: match.index,
  }));
  const locate = ({ offset }: { offset: number }): string => `line ${findLine(text, offset)}`;
  const { settings, notes = [] } = collectSettings(selectSettings(variables, names), locate);
  const others = variables.map(({ name }) => name).filter((name) => names.toKey(name) === undefined);
  if (others.length > 0)
    notes.push(`ignoring variables that are not broker settings: ${shortenList(others.join(', '))}`);
  const [, keyword = ''] = /^[ \t]*(export |declare -x ) *KAFKA_/m.exec(text) ?? [];
  return { settings, notes, variablePrefix: keyword + prefix };
}
