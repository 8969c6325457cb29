import { maskSetting } from '../../base/secrets/mask-settings.ts';
import { securitySettings } from '../../kafka/setup/broker-security.ts';
import { reservedKafkaKeys } from '../../model/cluster/settings.ts';
import type { Properties } from './original.ts';

const localKeys: readonly RegExp[] = [
  securitySettings,
  // Vendors and librdkafka have security settings with other prefixes.
  /\.(ssl|sasl)\./,
  /\.(rack|servers|listeners|url|ip\.overrides|(host|user)(\.?name)?)$/,
  // These belong to a reassignment or a migration that is in progress.
  /\.throttled\.replicas$|^zookeeper\.metadata\.migration\./,
];

const addressOrPath = /\/|\w:\d+\b|\b\d+(\.\d+){3}\b/;

function isPortable([key, value]: [string, string]): boolean {
  if (reservedKafkaKeys.has(key) || localKeys.some((pattern) => pattern.test(key))) return false;
  return !addressOrPath.test(value) && maskSetting(key, value) === value;
}

/** The settings that can be committed to a repository, and that mean the same in a test cluster. */
export const selectPortable = (settings: Properties): Properties =>
  Object.fromEntries(Object.entries(settings).filter(isPortable));
