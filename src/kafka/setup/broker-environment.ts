/** Reads the environment variables that configure the images of Apache, Confluent and Bitnami. */
import { lineError } from '../../base/text/parse-yaml.ts';
import { shortenList } from '../../base/text/words.ts';
import { findLine } from '../access/property-lines.ts';
import { type BrokerSettings, collectSettings } from './broker-properties.ts';

const assignment = /^[ \t]*(?:export +|declare -x )?(KAFKA_\w+)[ \t]*=[ \t]*(?:"([^"]*)"|'([^']*)'|(.*))/gm;
const property = /^[ \t]*[a-z]+(\.[\w-]+)+[ \t]*[=:]/gm;

/** The variables of the start scripts, and those that Kubernetes sets for a Service named kafka. */
const otherVariable =
  /^KAFKA_(JMX_|(VERSION|HOME|DEBUG)$)|_LOG4J_|_(OPTS|CLUSTER_ID|PASSWORDS|SERVICE_HOST)$|_SERVICE_PORT|_PORT_\d/;

const separators: Record<string, string> = { _: '.', __: '_', ___: '-' };

/** Start scripts can leave a few variables in a properties file, so the more frequent form decides. */
export function isBrokerEnvironment(text: string): boolean {
  const names = Array.from(text.matchAll(assignment), ([, name]) => name!);
  const properties = text.match(property);
  if (properties === null) return names.length > 0;
  return names.filter((name) => !otherVariable.test(name)).length > properties.length;
}

/** In Bitnami's image, the variables without CFG configure the image itself. */
export const findVariablePrefix = (text: string): string =>
  text.matchAll(assignment).some(([, name]) => name!.startsWith('KAFKA_CFG_')) ? 'KAFKA_CFG_' : 'KAFKA_';

export const toVariable = (key: string, prefix: string): string =>
  prefix + key.toUpperCase().replaceAll('_', '__').replaceAll('-', '___').replaceAll('.', '_');

/** @throws UsageError if a value refers to another variable, or a line has the form of server.properties */
export function readBrokerEnvironment(text: string): BrokerSettings {
  const prefix = findVariablePrefix(text);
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
  const isSetting = (name: string): boolean => name.startsWith(prefix) && !otherVariable.test(name);
  const written = variables
    .filter(({ name, value }) => isSetting(name) && value !== '')
    .map(({ name, ...variable }) => ({ ...variable, key: toKey(name.slice(prefix.length)) }));
  const { settings, notes = [] } = collectSettings(written, text);
  const others = variables.map(({ name }) => name).filter((name) => !isSetting(name));
  if (others.length > 0)
    notes.push(`ignoring variables that are not broker settings: ${shortenList(others.join(', '))}`);
  const [, keyword = ''] = /^[ \t]*(export |declare -x ) *KAFKA_/m.exec(text) ?? [];
  return { settings, notes, variablePrefix: keyword + prefix };
}

const toKey = (name: string): string => name.toLowerCase().replaceAll(/_{1,3}/g, (each) => separators[each]!);
