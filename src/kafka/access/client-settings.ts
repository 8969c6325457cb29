/** The settings of a client's configuration file that decide how clients behave: timeouts, retries, acks. */

import { nameInErrors, UsageError } from '../../base/errors.ts';
import type { Gap } from '../../base/gap.ts';
import type { Say } from '../../base/say.ts';
import { lineError } from '../../base/text/parse-yaml.ts';
import { shortenList } from '../../base/text/words.ts';
import { clientFlag, clientForms, explainWrongValue, findForm } from '../../model/cluster/setting-forms.ts';
import type { Prefixes } from './client-properties.ts';
import { locateSetting } from './locate-setting.ts';
import { type PropertiesFile, readPropertiesFile } from './properties-file.ts';

/** What belongs to one cluster, to one application, or to Java. */
const ofOthers =
  /^(bootstrap\.servers|metadata\.broker\.list|client\.(id|rack)|group\.(id|instance\.id)|(transactional|application)\.id|replication\.factor|topic\.min\.insync|metric)|^(security|sasl|ssl|schema\.registry|(basic|bearer)\.auth|spring)\.|serializer|serde|converter|password|secret|\.class(es|name)?$|^(config|(offset|status)\.storage|auto\.include\.jmx)/;

/** Those of them that change how a client behaves in a failure. */
const ofApplication =
  /^(client\.rack|group\.instance\.id|transactional\.id|partitioner\.class|interceptor\.classes)$/;

const clientPrefix = /^(streams\.)?((producer|admin|((main|restore|global)\.)?consumer)\.)?/;
const ofUntestedClients = /^(streams\.)?(admin|(restore|global)\.consumer)\./;

const isRelevant = (name: string): boolean => !ofOthers.test(name.replace(clientPrefix, ''));
const isOfOneClient = (name: string): boolean => /^(producer|consumer)\./.test(name);
/** An outgoing channel of Quarkus is a producer, and has acks=1 by default. */
export const isOfProducerAcks = (name: string): boolean => /outgoing|acks$/.test(name);

/** In such a file, a setting without a prefix configures the worker itself, not the clients of its tasks. */
const isConnectWorker = (names: readonly string[]): boolean =>
  names.some((name) => name.startsWith('offset.storage.'));

/** Connect replaces the defaults of the Java producer with these, in all versions. */
function listConnectDefaults({ names, get }: PropertiesFile): Record<string, string> {
  if (!isConnectWorker(names) && !names.includes('connector.class')) return {};
  const isExactlyOnce = get('exactly.once.source.support')?.trim().toLowerCase() === 'enabled';
  return {
    'producer.acks': 'all',
    'producer.enable.idempotence': String(isExactlyOnce),
    'producer.max.in.flight.requests.per.connection': '1',
    'producer.delivery.timeout.ms': String(2 ** 31 - 1),
  };
}

/** What the names in a file tell about the application. */
export interface ClientTraits {
  isStreams: boolean;
  hasTransactionalId: boolean;
  /** The prefixes that a new line needs so that no other line of the file overrides it. */
  prefixes: Prefixes;
}

export function findClientTraits({ names, prefixes }: PropertiesFile, isOfSpring: boolean): ClientTraits {
  const hasPrefixes = names.filter(isRelevant).some(isOfOneClient);
  const isStreams = isOfSpring
    ? !hasPrefixes && names.some((name) => name.startsWith('streams.'))
    : names.includes('application.id');
  const main = names.some((name) => name.includes('main.consumer.')) ? 'main.' : '';
  return {
    isStreams,
    hasTransactionalId: names.some((name) => name.endsWith('transactional.id')),
    prefixes:
      prefixes ??
      (isStreams || isConnectWorker(names) || (hasPrefixes && !isOfSpring)
        ? { producer: 'producer.', consumer: `${main}consumer.` }
        : { producer: '', consumer: '' }),
  };
}

/** @returns the keys of a line that sets `name` for one client, which YAML nests and other files join */
export function listKeys(file: PropertiesFile, role: 'producer' | 'consumer', name: string): string[] {
  const { isStreams, prefixes } = findClientTraits(file, file.format === 'spring');
  const prefixed = (isStreams && isOfStreamsItself(name) ? (prefixes.streams ?? '') : prefixes[role]) + name;
  if (file.format === 'plain') return [prefixed];
  if (file.format === 'quarkus') return prefixed.match(/"[^"]*"|[^.]+/g)!;
  // Spring has a key for acks, but a line below `properties` would override it.
  const hasOwnKey =
    prefixed === 'acks' && !file.sources.some(({ text }) => /properties\b.*acks\b/s.test(text));
  return ['spring', 'kafka', isStreams ? 'streams' : role, ...(hasOwnKey ? [] : ['properties']), prefixed];
}

const isOfStreamsItself = (name: string): boolean => name === 'commit.interval.ms';

export interface ClientFile extends PropertiesFile {
  /**
   * Settings that only producers or only consumers get begin with `producer.` or `consumer.`. It never has
   * `acks` or `enable.idempotence` both with and without the prefix.
   */
  settings: Record<string, string>;
  /** Names that are left out of `settings`, because they configure other clients. */
  otherClients: readonly string[];
  /** The file also configures a Kafka Streams application, whose settings are left out. */
  hasUnreadStreams: boolean;
  /** Names that are left out although they matter, because only the team's application can use them. */
  applicationOnly: readonly string[];
  /** The parts that were not read, and that can change how the clients behave. */
  unread: readonly Gap[];
  /** The unread parts and the other clients that can give a producer other acks than `settings` has. */
  unreadProducers: readonly string[];
}

export const otherClientsReason = 'kafka-chaos uses only the settings of the main producer and consumer';

/**
 * @param say gets what the user may not expect, such as the Spring profile that is used
 * @throws UsageError if the file cannot be read, has no settings, or has a value that cannot be interpreted
 */
export function readClientFile(path: string, say?: Say): ClientFile {
  const file = readPropertiesFile(path, say);
  const { names, format, sources } = file;
  if (format === 'plain') nameInErrors(path, () => refuseConflictingSections(sources[0]!.text));
  const relevant = names.filter(isRelevant);
  // A mix of their settings with those of Kafka Streams would be a client that the application does not have.
  const hasPlainClients = relevant.some(isOfOneClient);
  const isOfUnreadStreams = (name: string): boolean => hasPlainClients && name.startsWith('streams.');
  const isOfWorker = (name: string): boolean =>
    isConnectWorker(names) && !isOfOneClient(name) && findForm(clientForms, name) !== undefined;
  const { used = [], ignored = [] } = Object.groupBy(relevant, (name) =>
    ofUntestedClients.test(name) || isOfUnreadStreams(name) || isOfWorker(name) ? 'ignored' : 'used',
  );
  const otherClients = [...ignored, ...(file.otherClients ?? [])];
  if (otherClients.length > 0)
    say?.(`${path}: ignoring ${shortenList(otherClients.join(', '))}, because ${otherClientsReason}`);
  if (isConnectWorker(names))
    say?.(
      `${path}: not checked: the tasks of a dead Connect worker also wait for scheduled.rebalance.max.delay.ms (5 minutes by default)`,
    );
  const written = Object.fromEntries(
    used
      // The more specific name wins, wherever it is in the file.
      .sort((a, b) => Number(a.includes('main.consumer.')) - Number(b.includes('main.consumer.')))
      .map((name) => [toClientName(name), readValue(file, name)]),
  );
  const defaults = listConnectDefaults(file);
  const settings = { ...defaults, ...written };
  const idempotence = 'producer.enable.idempotence';
  if (defaults[idempotence] === 'false' && !(idempotence in written)) {
    const key = listKeys(file, 'producer', 'enable.idempotence').join('.');
    say?.(`${path}: using ${key}=false, the default of Kafka Connect`);
  }
  for (const name of ['acks', 'enable.idempotence'])
    if (`producer.${name}` in settings) delete settings[name];
  const applicationOnly = names.filter((name) => ofApplication.test(name.replace(clientPrefix, '')));
  const unread = (file.unread ?? [])
    .filter((part) => part.names?.some(isRelevant) ?? true)
    .map(({ subject, reason }) => ({ subject, reason }));
  const hasUnreadStreams = names.some(isOfUnreadStreams);
  const unreadProducers = [
    ...otherClients.filter(isOfProducerAcks),
    ...(file.unread ?? []).flatMap((part) =>
      (part.names?.some(isOfProducerAcks) ?? true) ? part.subject : [],
    ),
  ];
  return { ...file, settings, otherClients, hasUnreadStreams, applicationOnly, unread, unreadProducers };
}

function readValue({ get, sources }: PropertiesFile, name: string): string {
  const refuse = (problem: string, value: string): UsageError =>
    new UsageError(`${locateSetting(sources, clientForms, name, value) ?? sources[0]!.path}: ${problem}`);
  let value: string;
  try {
    value = get(name)!;
  } catch (error) {
    throw error instanceof UsageError ? refuse(error.message, '${') : error;
  }
  const problem = explainWrongValue(clientForms, name, value);
  if (problem !== undefined) throw refuse(problem, value);
  if (clientFlag.names.test(name)) return String(/^[1t]/i.test(value.trim()));
  return /\b(acks|processing\.guarantee)$/.test(name) ? value.toLowerCase() : value;
}

const toClientName = (name: string): string =>
  name
    .replace(/^(streams\.)?(main\.(?=consumer\.))?/, '')
    // librdkafka has both names.
    .replace(/request\.required\.acks$/, 'acks');

/** The sections of an INI file. Only the application knows which of them it gives to which client. */

/** `[producer]` or `[consumer]` can override these without leaving the other client a different value. */
const ofOneClient =
  /^(acks|enable\.|isolation\.|group\.|session\.|heartbeat\.|max\.poll\.|fetch\.|linger\.|delivery\.|message\.)/;

/** @throws UsageError if two sections disagree on a setting that risks or advice depend on */
function refuseConflictingSections(text: string): void {
  const seen = new Map<string, { section: string; value: string; line: number }>();
  let section = 'default';
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    section = /^\s*\[(.+?)\]/.exec(line)?.[1]?.toLowerCase() ?? section;
    const [, written = '', value = ''] = /^([\w.]+)[\s=:]+(.*)/.exec(line.trim()) ?? [];
    const name = written.replace('request.required.acks', 'acks');
    if (findForm(clientForms, name) === undefined) continue;
    const earlier = seen.get(name);
    seen.set(name, { section, value, line: index + 1 });
    if (earlier === undefined || earlier.section === section || earlier.value === value) continue;
    const isOverride = earlier.section === 'default' && ['producer', 'consumer'].includes(section);
    if (isOverride && ofOneClient.test(name)) continue;
    throw lineError(
      index + 1,
      `${name} has a different value in another section (line ${earlier.line}), and kafka-chaos cannot tell which one applies; pass a file with the settings of one producer and one consumer, and prefix those that differ with "producer." or "consumer."`,
    );
  }
}
