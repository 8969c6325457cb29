/** Reads server.properties, and refuses the values that no broker could use as they are written. */
import { type Pair, parseLines } from 'dot-properties';
import { UsageError } from '../../base/errors.ts';
import type { Gap } from '../../base/gap.ts';
import { shortenList } from '../../base/text/words.ts';
import type { StandingMode } from '../../model/cluster/mode.ts';
import type { Provider } from '../../model/cluster/provider.ts';
import { reservedKafkaKeys } from '../../model/cluster/settings.ts';
import { securitySettings } from './broker-security.ts';

export interface ManagedCluster {
  provider: Provider;
  version?: string | undefined;
  mode?: StandingMode | undefined;
  brokers?: number | undefined;
  /** The number of availability zones, over which the brokers are spread evenly. */
  zones?: number | undefined;
}

export interface BrokerSettings {
  /** The settings that the format leaves out. They need not have Kafka's defaults. */
  unread?: Gap;
  /** The file belongs to a managed service. */
  managed?: ManagedCluster;
  /** By broker id, if the file describes each broker. */
  racks?: Record<string, string | null>;
  /** The keys in which the brokers differ. `settings` has the values of one broker. */
  differing?: string[];
  /** The keys that are set, but whose values Kafka hides. `settings` lacks them. */
  hidden?: string[];
  /** The keys that have a dynamic value, which overrides the file of a broker. */
  dynamic?: string[];
  /** All settings, by Kafka's names. */
  settings: Record<string, string>;
  /** What the user must be told about the file: phrases without its name. */
  notes?: string[];
}

export interface WrittenSetting {
  key: string;
  value: string;
  /** Where it begins in the text. */
  offset: number;
}

/** Of Jinja, Helm, ERB, Terraform, shells and Maven. Kafka itself resolves `${provider:…}`. */
const placeholder = /\{[{%]|<%|%\{|\$\{(?![\w-]+:)|\$\(|(?<!\w)\$[A-Za-z_]|^@[\w.-]+@$/;
const trailingComment = /\s(#|\/\/)|^(-?[\d.]+|true|false)\s*[#;!]/;
const decidesSecurity = /^listeners$|^listener\.security\.protocol\.map$|sasl\.enabled\.mechanisms$/;

/** Whether a config provider or a template supplies the real value. */
export const isUnresolved = (value: string): boolean => value.includes('${') || placeholder.test(value);

/** Ids, addresses, folders and credentials, whose values do not matter to a test cluster. */
export const isSiteSpecific = (key: string): boolean =>
  reservedKafkaKeys.has(key) ||
  securitySettings.test(key) ||
  /\.(ssl|sasl)\.|password|secret|\.(id|rack|dir|url|servers)$/.test(key);

export function readBrokerProperties(text: string): BrokerSettings {
  const pairs = parseLines(text, true).filter((node): node is Required<Pair> => node.type === 'PAIR');
  // Kafka trims values, too.
  const written = pairs.map(({ key, value, range }) => ({ key, value: value.trim(), offset: range[0] }));
  return collectSettings(written, text);
}

/**
 * The last value of a key wins. No message has a value, because it could be a password.
 * @throws UsageError for a template, or a comment behind a value
 */
export function collectSettings(written: readonly WrittenSetting[], text: string): BrokerSettings {
  const all = [...new Map(written.map((setting) => [setting.key, setting])).values()];
  const used = all.filter(({ key }) => /^[a-z]+(\.[\w-]+)+$/.test(key) && !isSiteSpecific(key));
  const unrendered = used.filter(({ value }) => placeholder.test(value));
  const commented = used.filter(({ value }) => trailingComment.test(value));
  // A line such as {% if … %} decides which of the other lines count.
  const template = unrendered[0] ?? written.find(({ key }) => /^(\{[{%]|<%|%\{)/.test(key));
  const locate = ({ offset }: WrittenSetting): string => `line ${text.slice(0, offset).split('\n').length}`;
  const problems: string[] = [];
  if (template !== undefined) {
    const places = unrendered.length === 0 ? '' : ` with placeholders in ${listKeys(unrendered)}`;
    problems.push(`${locate(template)}: this is a template${places}, so render it first`);
  }
  if (commented[0] !== undefined)
    problems.push(
      `${locate(commented[0])}: Kafka reads the comment behind ${listKeys(commented)} as part of the value, so move it to its own line`,
    );
  if (problems.length > 0) throw new UsageError(problems.join('; '));
  // The host and the port of a listener do not affect its protocol.
  const unclear = all.filter(
    ({ key, value }) => decidesSecurity.test(key) && placeholder.test(value.replaceAll(/:\/\/[^,]*/g, '')),
  );
  return {
    settings: Object.fromEntries(all.map(({ key, value }) => [key, value])),
    notes: unclear.map(
      ({ key }) =>
        `${key} has a placeholder, so the test cluster may not have your protocol and login; render the template first, or use --security`,
    ),
  };
}

const listKeys = (settings: readonly WrittenSetting[]): string =>
  shortenList(settings.map(({ key }) => key).join(', '));
