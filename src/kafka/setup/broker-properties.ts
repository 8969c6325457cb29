import { UsageError } from '../../base/errors.ts';
import type { Gap } from '../../base/gap.ts';
import { shortenList } from '../../base/text/words.ts';
import type { StandingMode } from '../../model/cluster/mode.ts';
import type { Provider } from '../../model/cluster/provider.ts';
import { reservedKafkaKeys } from '../../model/cluster/settings.ts';
import { findLine, parseProperties, refuseStrayLines } from '../access/property-lines.ts';
import { describeOwner, findSettingsOwner } from '../access/settings-owner.ts';
import { securitySettings } from './broker-security.ts';

export interface ManagedCluster {
  provider: Provider;
  version?: string | undefined;
  mode?: StandingMode | undefined;
  brokers?: number | undefined;
  /** The number of availability zones, over which the brokers are spread evenly. */
  zones?: number | undefined;
}

/** How long a broker may take to shut down before it is killed. */
export interface StopTimeout {
  ms: number;
  field: 'stop_grace_period' | 'terminationGracePeriodSeconds';
  /** The file does not have the field. */
  isDefault: boolean;
}

/** @param seconds the value in a template of Kubernetes pods */
export const readGracePeriod = (seconds: number | undefined): StopTimeout => ({
  ms: (seconds ?? 30) * 1_000,
  field: 'terminationGracePeriodSeconds',
  isDefault: seconds === undefined,
});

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
  /** The keys that have a dynamic value, which overrides the file of a broker, and for whom it is set. */
  dynamic?: Record<string, 'broker' | 'cluster'>;
  /** What precedes each name in a file of environment variables, such as `export KAFKA_`. */
  variablePrefix?: string;
  /** The shortest one of all brokers; missing if the format has none. */
  stopTimeout?: StopTimeout | undefined;
  /** The most storage that a broker claims in Kubernetes; missing if the file does not tell. */
  diskBytes?: number | undefined;
  /** All settings, by Kafka's names. */
  settings: Record<string, string>;
  /** What the user must be told about the file: phrases without its name. */
  notes?: string[];
}

/** Of Jinja, Helm, ERB, Terraform, shells and Maven. Kafka itself resolves `${provider:…}`. */
const placeholder = /\{[{%]|<%|%\{|\$\{(?![\w-]+:)|\$\(|(?<!\w)\$[A-Za-z_]|^@[\w.-]+@$/;
const trailingComment = /\s(#|\/\/)|^(-?[\d.]+|true|false)\s*[#;!]/;
/** Start scripts often leave their variables in the file. */
const variableName = /^[A-Z]+(_[A-Z\d]+)+$/;
const decidesSecurity = /^listeners$|^listener\.security\.protocol\.map$|sasl\.enabled\.mechanisms$/;

/** Whether a config provider or a template supplies the real value. */
export const isUnresolved = (value: string): boolean => value.includes('${') || placeholder.test(value);

/** Ids, addresses, folders and credentials, whose values do not matter to a test cluster. */
export const isSiteSpecific = (key: string): boolean =>
  reservedKafkaKeys.has(key) ||
  securitySettings.test(key) ||
  /\.(ssl|sasl)\.|password|secret|\.(id|rack|dir|url|servers)$/.test(key);

/** @throws UsageError for the file of another program, and for a line that Kafka would misread */
export function readBrokerProperties(text: string): BrokerSettings {
  const written = parseProperties(text);
  if (written.length > 0) refuseOtherOwner(written.map(({ key }) => key));
  const file = collectSettings(written, ({ offset }) => `line ${findLine(text, offset)}`);
  refuseStrayLines(text, variableName);
  return file;
}

/** The file of any other program would describe a broker with Kafka's defaults. */
export function refuseOtherOwner(names: readonly string[]): void {
  const found = findSettingsOwner(names);
  if (found?.owner === 'a broker') return;
  if (found === undefined)
    throw new UsageError('the file contains no Kafka settings, such as num.io.threads=16');
  const option = optionsOfOwners[found.owner];
  throw new UsageError(
    `${describeOwner(found)}; pass ${option ? `it as ${option}, and ` : ''}a server.properties file here`,
  );
}

const optionsOfOwners: Record<string, string> = {
  'a client': '--client-config',
  MirrorMaker: '--mirror-config',
};

/**
 * The last value of a key wins. No message has a value, because it could be a password.
 * @param locate names the place of a setting, such as "line 3"
 * @throws UsageError for a template, or a comment behind a value
 */
export function collectSettings<Setting extends { key: string; value: string }>(
  written: readonly Setting[],
  locate: (setting: Setting) => string,
): BrokerSettings {
  const all = [...new Map(written.map((setting) => [setting.key, setting])).values()];
  const used = all.filter(({ key }) => /^[a-z]+(\.[\w-]+)+$/.test(key) && !isSiteSpecific(key));
  const unrendered = used.filter(({ value }) => placeholder.test(value));
  const commented = used.filter(({ value }) => trailingComment.test(value));
  // A line such as {% if … %} decides which of the other lines count.
  const template = unrendered[0] ?? written.find(({ key }) => /^(\{[{%]|<%|%\{)/.test(key));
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

const listKeys = (settings: readonly { key: string }[]): string =>
  shortenList(settings.map(({ key }) => key).join(', '));

/**
 * Settings depend on each other, so they all come from one broker, of the most common kind.
 * @param brokers by name
 */
export function chooseTypicalBroker<Values extends Readonly<Record<string, string | null>>>(
  brokers: ReadonlyMap<string, Values>,
): { values: Values | undefined; differing: string[]; notes: string[] } {
  const all = [...brokers.values()];
  const differing = [...new Set(all.flatMap(Object.keys))].filter(
    (key) => !isSiteSpecific(key) && all.some((values) => values[key] !== all[0]![key]),
  );
  const kinds = Map.groupBy(brokers, ([, values]) => JSON.stringify(differing.map((key) => values[key])));
  const [name, values] = [...kinds.values()].sort((a, b) => b.length - a.length)[0]?.[0] ?? [];
  const note = `the brokers differ in ${shortenList(differing.join(', '))}; all test brokers use the settings of ${name}`;
  return { values, differing, notes: differing.length > 0 ? [note] : [] };
}
