/** The client libraries of services. To add one, write its file from its source code, and list it here. */

import { compareVersions } from '../mode.ts';
import { aiokafka } from './aiokafka.ts';
import { franzGo } from './franz-go.ts';
import { java } from './java.ts';
import { kafkaGo } from './kafka-go.ts';
import { kafkaPython } from './kafka-python.ts';
import { kafkajs } from './kafkajs.ts';
import { type CodeRemedy, formatPlainValue, type Library, loopRemedies } from './library.ts';
import { librdkafka } from './librdkafka.ts';
import { other } from './other.ts';
import { platformatic } from './platformatic.ts';
import { sarama } from './sarama.ts';
import { spring } from './spring.ts';
import { streams } from './streams.ts';

export type { CodeRemedy };

/** The libraries whose settings and functions a remedy can name. Any other gets it in general words. */
export const serviceLibraries = [
  'java',
  'spring',
  'librdkafka',
  'kafkajs',
  'platformatic',
  'kafka-python',
  'aiokafka',
  'sarama',
  'franz-go',
  'kafka-go',
] as const;
export type ServiceLibrary = (typeof serviceLibraries)[number];

const libraries: Record<ServiceLibrary | 'other', Library> = {
  java,
  spring,
  librdkafka,
  kafkajs,
  platformatic,
  'kafka-python': kafkaPython,
  aiokafka,
  sarama,
  'franz-go': franzGo,
  'kafka-go': kafkaGo,
  other,
};

export function getLibrary(name: ServiceLibrary | 'other', version?: string): Library {
  const library = libraries[name];
  const differences =
    version === undefined
      ? library.ofUnknownVersion
      : library.earlier?.find(({ before }) => compareVersions(version, before) < 0);
  return differences ? { ...library, ...differences } : library;
}

/** Spring has the timeouts of Java. */
export type AdvisedLibrary = Exclude<ServiceLibrary, 'spring'> | 'other';

/** The libraries whose settings a client file can have, under their own names or those of Java. */
export const fileLibraries = ['java', 'librdkafka', 'kafkajs'] as const;

export const readsClientFile = (name: string | undefined): name is (typeof fileLibraries)[number] =>
  fileLibraries.some((each) => each === name);

/** @param library is missing for a setting of the cluster */
export const formatValue = (library: AdvisedLibrary | undefined, key: string, value: number): string =>
  (library && libraries[library].formatValue?.(value, key)) ?? formatPlainValue(value, key);

export const spellSetting = (library: AdvisedLibrary | undefined, name: string, value: string): string =>
  (library && libraries[library].spell?.(name, value)) ?? `${name}=${value}`;

/** @param name ours, or the one that the library tells the brokers */
export const findLibrary = (name: string): ServiceLibrary | undefined =>
  serviceLibraries.find((each) => each === name || libraries[each].software?.test(name));

interface NamedClient {
  clientId: string;
  software?: string | undefined;
  version?: string | undefined;
  group?: string | undefined;
  groupProtocol?: string | undefined;
}

export interface IdentifiedLibrary {
  library: ServiceLibrary | undefined;
  name: string;
  version?: string;
  /** Kafka Streams drives the library. */
  isStreams?: true;
}

/** An application that also has a consumer of its own needs the advice for that consumer. */
function isStreamsApplication(clients: readonly NamedClient[]): boolean {
  const isOfStreams = ({ clientId, groupProtocol }: NamedClient): boolean =>
    groupProtocol === 'streams' || streams.clientId.test(clientId);
  return clients.some(isOfStreams) && clients.every((each) => isOfStreams(each) || each.group === undefined);
}

/**
 * Lists each library once, and leaves out the clients that show no name.
 * @param declared the value of `service-client`, which replaces what the clients show
 */
export function identifyLibraries(clients: readonly NamedClient[], declared?: string): IdentifiedLibrary[] {
  const byName = Map.groupBy(
    clients.flatMap((client) => identifyClient(client) ?? []),
    ({ name }) => name,
  );
  const seen = Array.from(byName.values(), (same) => same.find(({ version }) => version) ?? same[0]!);
  const ofJava = seen.find(({ library }) => library === 'java');
  // Spring can start Kafka Streams, which then still owns the loop.
  if (ofJava && isStreamsApplication(clients) && ['java', 'spring', undefined].includes(declared))
    return seen.map((each) => (each === ofJava ? { ...each, name: streams.title, isStreams: true } : each));
  if (declared === undefined) return seen;
  const library = findLibrary(declared);
  if (library === undefined) return [{ library, name: declared }];
  return [seen.find((each) => each.library === library) ?? { library, name: libraries[library].title }];
}

/** @returns undefined unless the clients with this library show one version of it */
export function findVersion(library: AdvisedLibrary, clients: readonly NamedClient[]): string | undefined {
  const { findOwnVersion = (told: string): string => told } = libraries[library];
  const versions = clients.flatMap((client) => {
    const shown = identifyClient(client);
    if (shown?.library !== library || shown.version === undefined) return [];
    // Go gives the version 0.0.0 to a commit without a release.
    return /^v?(?!0\.0\.0)(\d+(\.\d+)+)/.exec(findOwnVersion(shown.version, shown.name) ?? '')?.[1] ?? [];
  });
  return new Set(versions).size === 1 ? versions[0] : undefined;
}

function identifyClient({ clientId, software, version }: NamedClient): IdentifiedLibrary | undefined {
  // Brokers report "unknown" for a client that sends no name.
  if (software && software !== 'unknown') {
    const library = findLibrary(software);
    // A team installs a binding of librdkafka, which has its own name and version.
    const name = library === undefined || library === 'librdkafka' ? software : libraries[library].title;
    return { library, name, ...(version && /\d/.test(version) && { version }) };
  }
  for (const library of serviceLibraries) {
    const match = libraries[library].clientId?.exec(clientId);
    if (match) return { library, name: libraries[library].title, ...(match[1] && { version: match[1] }) };
  }
  return undefined;
}

/** Requests do not tell Spring from the Java client, so Java gets the words of both. */
function listSpellings(remedy: CodeRemedy, library: ServiceLibrary | 'streams'): Spelling[] {
  if (library === 'streams') return [streams];
  if (library === 'java') return [java, spring];
  const isInherited = library === 'spring' && !spring.remedies[remedy] && !isAboutLoop(remedy);
  return [isInherited ? java : libraries[library]];
}

type Spelling = Pick<Library, 'title' | 'remedies'>;

const isAboutLoop = (remedy: CodeRemedy): boolean => loopRemedies.some((each) => each === remedy);

/** @returns whole sentences; none if the general remedy says it all */
export function spellInLibrary(wanted: readonly CodeRemedy[], library: ServiceLibrary | 'streams'): string[] {
  const clauses = wanted.flatMap((remedy) =>
    listSpellings(remedy, library).flatMap((spelling) => {
      const { title, remedies } = spelling;
      // Requests do not show who wrote the loop, so only the team knows whether it can change it.
      const needsOwnLoop = isAboutLoop(remedy) && spelling !== spring && spelling !== streams;
      const opening = needsOwnLoop ? `If you use ${title} without a framework` : `In ${title}`;
      return remedies[remedy] ? { opening, text: remedies[remedy] } : [];
    }),
  );
  const sentences = Array.from(
    Map.groupBy(clauses, ({ opening }) => opening),
    ([opening, own]) => `${opening}, ${[...new Set(own.map(({ text }) => text))].join('. Also, ')}.`,
  );
  const { avoidFirstBroker } = (library !== 'streams' && libraries[library].recovery) || {};
  return avoidFirstBroker && wanted.includes('avoid-first-broker')
    ? [...sentences, avoidFirstBroker]
    : sentences;
}
