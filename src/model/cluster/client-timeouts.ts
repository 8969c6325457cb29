/** The timeouts of the client libraries that get advice: their names and their defaults. */
import { java } from './libraries/java.ts';
import { kafkajs } from './libraries/kafkajs.ts';
import type { ClientRole } from './libraries/library.ts';
import { librdkafka } from './libraries/librdkafka.ts';
import type { Settings } from './settings.ts';

export const advisedLibraries = ['java', 'librdkafka', 'kafkajs'] as const;
export type AdvisedLibrary = (typeof advisedLibraries)[number];
export const advisedClients = [...advisedLibraries, 'spring'] as const;

export { kafkajsOptions } from './libraries/kafkajs.ts';
export { librdkafkaHomonyms } from './libraries/librdkafka.ts';
export const softwareNames = {
  java: java.software!,
  librdkafka: librdkafka.software!,
  kafkajs: kafkajs.software!,
};
export const clientTimeouts = {
  java: java.settings,
  librdkafka: librdkafka.settings,
  kafkajs: kafkajs.settings,
};

/** A name with the prefix `producer.` or `consumer.` overrides the plain name, and `--set` overrides both. */
export function splitByRole(
  clientSettings: Readonly<Record<string, string>> | undefined,
  { producer, consumer }: Settings,
): Record<ClientRole, Record<string, string>> {
  const read = (role: ClientRole) => {
    const all = Object.entries(clientSettings ?? {});
    const own = all.filter(([name]) => name.startsWith(`${role}.`));
    return Object.fromEntries([
      ...all.filter(([name]) => !/^(producer|consumer)\./.test(name)),
      ...own.map(([name, value]) => [name.slice(role.length + 1), value]),
    ]);
  };
  return { producer: { ...read('producer'), ...producer }, consumer: { ...read('consumer'), ...consumer } };
}
