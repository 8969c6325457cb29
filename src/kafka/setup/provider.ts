import { statSync } from 'node:fs';
import { ifReadable } from '../../base/errors.ts';
import type { KafkaProvider, Provider } from '../../model/cluster/provider.ts';
import { readPropertiesFile } from '../access/properties-file.ts';
import { findOtherService } from '../requests/kafka-version.ts';
import type { SetupFiles } from './setup-files.ts';

const managedHosts: Record<KafkaProvider, RegExp> = {
  'Amazon MSK': /\.kafka\.[\w-]+\.amazonaws\.com/i,
  Aiven: /\.aivencloud\.com/i,
  'Google Cloud': /\.managedkafka\./i,
};

/** @returns undefined if the team runs Apache Kafka itself, or if its files do not tell */
export const findProvider = (
  { brokerConfig, origin }: SetupFiles,
  ...clientPaths: string[]
): string | undefined =>
  origin?.cluster.otherService ??
  findByAddress(brokerConfig?.settings['advertised.listeners'] ?? '') ??
  clientPaths.map((path) => ifReadable(() => findInClientFile(path))).find(Boolean) ??
  brokerConfig?.managed?.provider;

function findByAddress(addresses: string): string | undefined {
  const brokers = addresses.split(/[^\w.-]+/).map((host) => ({ host }));
  return (
    findOtherService({ brokers }) ??
    Object.entries(managedHosts).find(([, host]) => host.test(addresses))?.[0]
  );
}

function findInClientFile(path: string): string | undefined {
  // A pipe can be read only once, and the login needs it.
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return undefined;
  const { names, sources, get } = readPropertiesFile(path);
  // The address is often a variable that only production has.
  const read = (name: string): string | undefined => ifReadable(() => get(name));
  const addresses = names.filter((name) => /(bootstrap\.servers|broker\.list)$/.test(name)).map(read);
  const named = findByAddress(addresses.join());
  if (named !== undefined) return named;
  if (read('sasl.mechanism') === 'AWS_MSK_IAM') return 'Amazon MSK' satisfies Provider;
  // Only Event Hubs has this user name. The login cannot be read as a value if its password is a placeholder.
  const hasConnectionString = sources.some(({ text }) => /^[^#\n]*\$ConnectionString\b/m.test(text));
  return hasConnectionString ? ('Azure Event Hubs' satisfies Provider) : undefined;
}
