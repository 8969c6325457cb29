/** Reads the output of `kafka-configs.sh` for one or more brokers. */
import { UsageError } from '../../base/errors.ts';
import type { Gap } from '../../base/gap.ts';
import { lineError } from '../../base/text/parse-yaml.ts';
import { shortenList } from '../../base/text/words.ts';
import { type BrokerSettings, chooseTypicalBroker, isSiteSpecific } from './broker-properties.ts';

/** The values that somebody has set. Kafka hides those that it considers sensitive: they are null. */
type Values = Record<string, string | null>;

interface Section {
  scope: string;
  /** Such as `broker 1` or `topic orders`. */
  entity: string;
  values: Values;
  dynamic: NonNullable<BrokerSettings['dynamic']>;
  /** Also those that have their default. */
  names: string[];
}

export const describeCommand = 'kafka-configs.sh --describe --all --entity-type brokers';
const heading = /^[ \t]*(All|Dynamic|Default) configs for (.+) are:/m;
const entry = /^[ \t]*([\w.-]+)=(.*?) sensitive=(true|false) synonyms=\{(.*)\}[ \t]*$/m;
/** Other lines are prompts, warnings and log lines. */
const partOfEntry = /^[a-z][\w.-]*=|^(?!#).*(synonyms=|_CONFIG:)/;

const staticSettings: Gap = {
  subject: 'the settings in your server.properties',
  reason: `the output of kafka-configs.sh has only the dynamic settings (pass the output of ${describeCommand})`,
};

export const isBrokerDescription = (text: string): boolean => heading.test(text) || entry.test(text);

/** @throws UsageError if a line is incomplete, or the output is not about brokers */
export function readBrokerDescription(text: string): BrokerSettings {
  const sections = readSections(text).filter(({ entity }) => /^brokers? /.test(entity));
  if (sections.length === 0)
    throw new UsageError(
      `this output of kafka-configs.sh contains no broker; pass the output of ${describeCommand}`,
    );
  for (const section of sections) refuseCutOff(section);
  const defaults = sections.findLast(({ scope }) => scope === 'Default')?.values ?? {};
  const brokers = new Map<string, Values>();
  for (const { scope, entity, values } of sections)
    if (scope !== 'Default') brokers.set(entity, { ...defaults, ...brokers.get(entity), ...values });

  const { values = defaults, differing, notes: ofDifferences } = chooseTypicalBroker(brokers);
  const hidden = Object.keys(values).filter((key) => values[key] === null);
  const ignored = hidden.filter((key) => !isSiteSpecific(key));
  const scopes = sections.flatMap((section) => Object.entries(section.dynamic));
  // The value of one broker overrides the cluster-wide default.
  const dynamic = Object.fromEntries([...scopes, ...scopes.filter(([, scope]) => scope === 'broker')]);
  const isPartial = !sections.some(({ scope }) => scope === 'All');
  const racks = Array.from(brokers, ([entity, own]) => [
    entity.replace('broker ', ''),
    own['broker.rack'] ?? null,
  ]);
  const notes = [
    ignored.length > 0 && `ignoring settings whose values Kafka hides: ${shortenList(ignored.join(', '))}`,
    values['process.roles'] === 'broker' &&
      'this output does not show the settings of your controllers, such as their broker.session.timeout.ms; to add one, use --set controller:KEY=VALUE',
  ];
  return {
    settings: Object.fromEntries(
      Object.entries(values).filter((setting): setting is [string, string] => setting[1] !== null),
    ),
    notes: [...ofDifferences, ...notes.filter((note) => note !== false)],
    ...(hidden.length > 0 && { hidden }),
    ...(scopes.length > 0 && { dynamic }),
    ...(differing.length > 0 && { differing }),
    ...(isPartial ? { unread: staticSettings } : brokers.size > 1 && { racks: Object.fromEntries(racks) }),
  };
}

/** Every broker reports these among its hundreds of settings, in no particular order. */
const alwaysReported = [
  'default.replication.factor',
  'min.insync.replicas',
  'unclean.leader.election.enable',
  'message.max.bytes',
  'offsets.topic.replication.factor',
  'transaction.state.log.replication.factor',
  'transaction.state.log.min.isr',
];

/** A list with fewer defaults was filtered on purpose. */
const leastDefaults = 10;

function refuseCutOff({ entity, values, names }: Section): void {
  const missing = alwaysReported.find((key) => !names.includes(key));
  const hasDefaults = names.length - Object.keys(values).length >= leastDefaults;
  if (missing !== undefined && hasDefaults)
    throw new UsageError(
      `the list is incomplete: ${entity} lacks ${missing}; pass the whole output of ${describeCommand}`,
    );
}

function readSections(text: string): Section[] {
  const sections: Section[] = [];
  for (const [index, untrimmed] of text.split('\n').entries()) {
    const line = untrimmed.trim();
    const [, scope, entity] = heading.exec(line) ?? [];
    if (scope !== undefined) sections.push({ scope, entity: entity!, values: {}, dynamic: {}, names: [] });
    if (scope !== undefined || !partOfEntry.test(line)) continue;
    const [, key, value, sensitive, synonyms = ''] = entry.exec(line) ?? [];
    if (key === undefined || synonyms.includes(' synonyms={'))
      throw lineError(
        index + 1,
        `this line is not one complete setting; redirect the output of ${describeCommand} to a file, and pass that file unchanged`,
      );
    // grep removes the heading.
    if (sections.length === 0)
      sections.push({ scope: 'All', entity: 'broker without an id', values: {}, dynamic: {}, names: [] });
    const section = sections.at(-1)!;
    section.names.push(key);
    // Synonyms are in the order of precedence, so the first one is the source of the value.
    if (/^\w+_BROKER_CONFIG:([^=]+)/.exec(synonyms)?.[1] !== key) continue;
    section.values[key] = sensitive === 'true' || value === 'null' ? null : value!;
    if (synonyms.startsWith('DYNAMIC_'))
      section.dynamic[key] = synonyms.startsWith('DYNAMIC_DEFAULT_') ? 'cluster' : 'broker';
  }
  return sections;
}
