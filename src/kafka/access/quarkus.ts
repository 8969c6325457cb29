/** Translates the file of a Quarkus application into the settings that Kafka's clients get. */
import { basename } from 'node:path';
import type { Say } from '../../base/say.ts';
import { isYaml } from '../../base/text/parse-yaml.ts';
import { shortenList } from '../../base/text/words.ts';
import { clientForms, findForm } from '../../model/cluster/setting-forms.ts';
import type { ClientValues, SettingValues } from './client-properties.ts';
import { parseSpringFile, relaxName, type SpringDocument } from './spring/config-files.ts';
import { readMap } from './spring/kafka-settings.ts';
import { listProfileFiles } from './spring/profiles.ts';

export const isOfQuarkus = (text: string): boolean =>
  /^(%[\w,-]+\.)?(mp\.messaging|quarkus)[.:]|^mp:/m.test(text);

const connector = 'smallrye-kafka';
/** They say what a channel is connected to, and not how its client behaves. */
const wiring = /^(connector|topics?|pattern)$/;

/**
 * The test has one producer and one consumer, which get the first Kafka channel of each direction. Without a
 * channel, they get the settings of Kafka Streams.
 */
export function readQuarkusFile(
  text: string,
  path: string,
  say: Say,
  profiles = process.env.QUARKUS_PROFILE || 'prod',
): ClientValues {
  const documents = parseSpringFile(text, path);
  if (isYaml(text, path)) removeDottedKeys(documents, say);
  const properties = applyProfiles(documents, profiles);
  const [outgoing, ...otherOutgoing] = listChannels(properties, 'outgoing');
  const [incoming, ...otherIncoming] = listChannels(properties, 'incoming');
  const read = (prefix: string | undefined, role = ''): SettingValues =>
    Object.fromEntries(
      Object.entries(prefix === undefined ? {} : readMap(properties, prefix))
        .filter(([name]) => !wiring.test(name))
        .map(([name, value]) => [role + name, value]),
    );
  const ofQuarkusStreams = readMap(properties, 'quarkus.kafka-streams');
  const ofStreams = read('kafka-streams');
  const hasStreams = Object.keys({ ...ofQuarkusStreams, ...ofStreams }).length > 0;
  const isStreams = hasStreams && outgoing === undefined && incoming === undefined;
  const values: SettingValues = {
    ...read('kafka'),
    ...read(`mp.messaging.connector.${connector}`),
    ...read(outgoing, 'producer.'),
    ...read(incoming, 'consumer.'),
    ...(isStreams && {
      ...ofStreams,
      'application.id':
        ofQuarkusStreams['application-id'] ?? readMap(properties, 'quarkus.application').name ?? '*',
    }),
  };
  const toPrefix = (section: string): string =>
    `${findProfilePrefix(documents, profiles, section)}${section}.`;
  const streams = toPrefix('kafka-streams');
  const get = (name: string): unknown => values[`producer.${name}`] ?? values[name];
  const needsAllAcks = get('enable.idempotence') === 'true' || get('transactional.id') !== undefined;
  if (outgoing !== undefined && get('acks') === undefined && !needsAllAcks) {
    values['producer.acks'] = '1';
    say(`using acks=1, the default of Quarkus, because ${outgoing}.acks is not set`);
  }
  const ofProfiles = listProfileFiles(path).filter(
    ({ name, profile }) => profiles.split(',').includes(profile) && name !== basename(path),
  );
  const locations = ['quarkus.config.locations'].filter((name) => properties.has(name));
  return {
    values,
    prefixes: isStreams
      ? { producer: `${streams}producer.`, consumer: `${streams}consumer.`, streams }
      : { producer: toPrefix(outgoing ?? 'kafka'), consumer: toPrefix(incoming ?? 'kafka') },
    otherClients: [
      ...otherOutgoing,
      ...otherIncoming,
      ...(hasStreams && !isStreams ? ['kafka-streams'] : []),
    ].map((section) => `${section}.*`),
    unread: [...ofProfiles.map(({ name }) => name), ...locations].map((subject) => ({
      subject,
      reason: 'kafka-chaos reads only one file of a Quarkus application',
    })),
  };
}

/** In YAML, Quarkus puts such a key in quotes, so that no client recognizes it. */
function removeDottedKeys(documents: readonly SpringDocument[], say: Say): void {
  const keys = new Set<string>();
  for (const document of documents)
    for (const [name, { key = '' }] of document) {
      if (!key.includes('.') || !/kafka|messaging/.test(name) || !findForm(clientForms, key)) continue;
      document.delete(name);
      keys.add(key);
    }
  if (keys.size > 0)
    say(
      `Quarkus ignores ${shortenList([...keys].join(', '))}, because a YAML key must not have dots; nest each word below the one before it`,
    );
}

/** A name such as `%prod.kafka.acks` wins over the plain name if its profile is active. */
function applyProfiles(documents: readonly SpringDocument[], profiles: string): SpringDocument {
  const all = documents.flatMap((document) => [...document.values()]);
  const ofProfiles = profiles
    .split(',')
    .flatMap((profile) =>
      all.flatMap(({ parts: [first = '', ...parts], value }) =>
        isOfProfile(first, profile) ? { parts, value } : [],
      ),
    );
  return new Map([...all, ...ofProfiles].map((each) => [relaxName(each.parts.join('.')), each]));
}

/** If a profile tunes a client, a new line needs that profile too, or the old line would win. */
function findProfilePrefix(documents: readonly SpringDocument[], profiles: string, section: string): string {
  const isTuned = (profile: string): boolean =>
    documents.some((document) =>
      document.values().some(({ parts: [first = '', ...parts] }) => {
        const name = parts.join('.');
        return isOfProfile(first, profile) && name.startsWith(`${section}.`) && findForm(clientForms, name);
      }),
    );
  const profile = profiles.split(',').findLast(isTuned);
  return profile === undefined ? '' : `%${profile}.`;
}

const isOfProfile = (firstPart: string, profile: string): boolean =>
  firstPart.startsWith('%') && firstPart.slice(1).split(',').includes(profile);

/** @returns their prefixes */
function listChannels(properties: SpringDocument, direction: 'incoming' | 'outgoing'): string[] {
  const values = readMap(properties, `mp.messaging.${direction}`);
  // A name with dots is in quotes.
  const channels = new Set(Object.keys(values).map((name) => /^("[^"]*"|[^.]*)/.exec(name)![0]));
  return [...channels]
    .filter(
      (name) =>
        (values[`${name}.connector`] ?? connector) === connector && values[`${name}.enabled`] !== 'false',
    )
    .map((name) => `mp.messaging.${direction}.${name}`);
}
