/** Reads the environment variables that configure the images of Apache, Confluent and Bitnami. */
import { shortenList } from '../../base/text/words.ts';
import { type BrokerSettings, collectSettings } from './broker-properties.ts';

const assignment = /^[ \t]*(?:export +|declare -x )?(KAFKA_\w+)[ \t]*=[ \t]*(?:"([^"]*)"|'([^']*)'|(.*))/gm;
const property = /^[ \t]*[a-z]+(\.[\w-]+)+[ \t]*[=:]/m;

/** The variables of the start scripts, and those that Kubernetes sets for a Service named kafka. */
const otherVariable =
  /^KAFKA_(JMX_|(VERSION|HOME|DEBUG)$)|_LOG4J_|_(OPTS|CLUSTER_ID|PASSWORDS|SERVICE_HOST)$|_SERVICE_PORT|_PORT_\d/;

const separators: Record<string, string> = { _: '.', __: '_', ___: '-' };

export const isBrokerEnvironment = (text: string): boolean =>
  text.search(assignment) !== -1 && !property.test(text);

/** @throws UsageError if a value refers to another variable */
export function readBrokerEnvironment(text: string): BrokerSettings {
  const variables = Array.from(text.matchAll(assignment), (match) => ({
    name: match[1]!,
    value: (match[2] ?? match[3] ?? match[4]!.replace(/(^|\s)#.*/, '')).trim(),
    offset: match.index,
  }));
  // In Bitnami's image, the variables without CFG configure the image itself.
  const prefix = variables.some(({ name }) => name.startsWith('KAFKA_CFG_')) ? 'KAFKA_CFG_' : 'KAFKA_';
  const isSetting = (name: string): boolean => name.startsWith(prefix) && !otherVariable.test(name);
  const written = variables
    .filter(({ name, value }) => isSetting(name) && value !== '')
    .map(({ name, ...variable }) => ({ ...variable, key: toKey(name.slice(prefix.length)) }));
  const { settings, notes = [] } = collectSettings(written, text);
  const others = variables.map(({ name }) => name).filter((name) => !isSetting(name));
  if (others.length > 0)
    notes.push(`ignoring variables that are not broker settings: ${shortenList(others.join(', '))}`);
  return { settings, notes };
}

const toKey = (name: string): string => name.toLowerCase().replaceAll(/_{1,3}/g, (each) => separators[each]!);
