import { UsageError } from '../../base/errors.ts';
import { listMaskedSettings, maskSetting } from '../../base/secrets/mask-settings.ts';
import { hasAuthorizer } from '../../model/cluster/cluster-settings.ts';
import { defaultSizes } from '../../model/cluster/mode.ts';
import { getSecurity } from '../../model/cluster/security.ts';
import {
  authorizerKeys,
  type DocumentedSettings,
  findBrokenRule,
  reservedKafkaKeys,
  selectControllerSettings,
  topicDefaultKeys,
} from '../../model/cluster/settings.ts';
import { hasTieredStorage, isSetForTiers } from '../../model/cluster/tiered-storage.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import { findSecurity, securitySettings } from './broker-security.ts';

export interface BrokerConfig {
  /** What the test brokers get: the user's values, and those that were fitted to a smaller cluster. */
  kept: Record<string, string>;
  /** Keys for which the test cluster has other values: addresses, ids, folders, fitted values, `--set`. */
  replaced: string[];
  /** Keys that the test cluster runs without, such as those that this Kafka version does not know. */
  leftOut: string[];
  /** Protocol and login of the user's brokers, as `--security` takes them; missing if they are open. */
  security?: string;
}

/**
 * The test cluster has no plug-ins and small disks, and cannot resolve the names of hosts.
 */
const unavailable =
  /^(config|security)\.providers|^zookeeper\.clientCnxnSocket|^log\.preallocate$|^max\.connections\.per\.ip\.overrides$/;
/** A value of another system (`${file:…}`), the path of a file, or a class that is not Kafka's own. */
export const isReference = (value: string): boolean =>
  /\$\{[\w-]+:|^(file:)?\/|^[A-Za-z]:[\\/]|(?<![\w.])(?!org\.apache\.kafka\.)([a-z]\w*\.)+[A-Z]/.test(value);

/** The brokers of the test cluster have 1 GB of memory each. */
const maxBufferBytes = 2 ** 27;

/** A value that is no number stays in the configuration, where it is refused as Kafka refuses it. */
const isAbove = (value: string | number, most: number): boolean => Number(value) > most;

function isUsable(key: string, value: string, brokers: number): boolean {
  if (unavailable.test(key) || isReference(value)) return false;
  if (/\.buffer\.(size|bytes)$/.test(key)) return !isAbove(value, maxBufferBytes);
  const countsReplicas = /\.(replication\.factor|min\.isr)$|^min\.insync\.replicas$/.test(key);
  return !countsReplicas || !isAbove(value, brokers);
}

/**
 * Fits the replicas of new topics to a smaller test cluster. The number of brokers that can be away before
 * writes stop remains.
 * @returns the settings that change
 */
function fitReplicas(settings: Readonly<Record<string, string>>, brokers: number): Record<string, string> {
  const [replicas, minIsr] = ['default.replication.factor', 'min.insync.replicas'].map((key) =>
    Number(settings[key] ?? 1),
  ) as [number, number];
  if (!isAbove(replicas, brokers)) return {};
  return {
    'default.replication.factor': String(brokers),
    ...(minIsr > 1 && { 'min.insync.replicas': String(Math.max(1, brokers - (replicas - minIsr))) }),
  };
}

/** The same for the transaction log, in a test cluster that is too small for its three default replicas. */
function fitTransactionLog(
  settings: Readonly<Record<string, string>>,
  brokers: number,
): Record<string, string> {
  const minIsr = Number(settings['transaction.state.log.min.isr']);
  const missingReplicas = Number(settings['transaction.state.log.replication.factor']) - brokers;
  return missingReplicas > 0 && minIsr > 1 && brokers < 3
    ? { 'transaction.state.log.min.isr': String(Math.max(1, minIsr - missingReplicas)) }
    : {};
}

const isKnown = (key: string, known?: DocumentedSettings): boolean =>
  authorizerKeys.has(key) || (known?.has(key) ?? /^[a-z]+(\.[\w-]+)+$/.test(key));

export const hasBrokerSettings = (written: object, known?: DocumentedSettings): boolean =>
  Object.keys(written).some((key) => reservedKafkaKeys.has(key) || isKnown(key, known));

/**
 * @param written all settings of the user's file
 * @param known the settings of the brokers' Kafka version; without them, all keys that look like a setting
 *   count as known
 * @param cluster by default, one in KRaft mode with the usual size and the security of the file
 * @param ofTopics values that follow from the user's topics, and override those of the file
 * @throws UsageError if the file has no setting of Kafka
 */
export function fitBrokerConfig(
  written: Readonly<Record<string, string>>,
  known?: DocumentedSettings,
  { modes = ['kraft'], sizes = {}, settings: given = {} }: Partial<TestCluster> = {},
  ofTopics: Readonly<Record<string, string>> = {},
): BrokerConfig {
  if (!hasBrokerSettings(written, known)) {
    throw new UsageError('the file contains no Kafka settings, such as num.io.threads=16');
  }
  const { brokers = defaultSizes.brokers } = sizes;
  const hasZooKeeper = modes.some((mode) => mode.startsWith('zk'));
  const security = findSecurity(written);
  const ofSecurity = security === undefined ? {} : { security };
  const cluster = { modes, sizes, settings: { cluster: { ...ofSecurity, ...given.cluster } } };
  const isTiered = hasTieredStorage(given);
  const config: BrokerConfig = { kept: {}, replaced: [], leftOut: [], ...ofSecurity };
  const fitted = { ...written, ...fitReplicas(written, brokers), ...fitTransactionLog(written, brokers) };
  for (const [key, value] of Object.entries(fitted)) {
    const isOwn = isTiered && isSetForTiers(key);
    const isUnused = !isTiered && key.startsWith('remote.log.');
    const isKept =
      !isOwn && !isUnused && !belongsToCluster(key) && isKnown(key, known) && isUsable(key, value, brokers);
    if (isKept) config.kept[key] = value;
    const actual = given.broker?.[key] ?? ofTopics[key] ?? config.kept[key];
    const hasValue = actual !== undefined || isOwn || (belongsToCluster(key) && hasOwnValue(key, cluster));
    if (!hasValue || (key.startsWith('zookeeper.') && !hasZooKeeper)) config.leftOut.push(key);
    else if (actual !== written[key]) config.replaced.push(key);
  }
  return config;
}

/** The settings that the test cluster has with the user's values. */
export const selectUsed = (
  written: Readonly<Record<string, string>>,
  { replaced, leftOut }: BrokerConfig,
): Record<string, string> =>
  Object.fromEntries(
    Object.entries(written).filter(([key]) => !replaced.includes(key) && !leftOut.includes(key)),
  );

/** The keys whose default changes, and that the user's file does not set. */
export function findNewDefaults(
  written: Readonly<Record<string, string>>,
  before: DocumentedSettings,
  after: DocumentedSettings,
): { key: string; before: string | null; after: string | null }[] {
  return [...before]
    .filter(([key]) => after.has(key) && !(key in written) && !reservedKafkaKeys.has(key))
    .filter(([key, { isInternal }]) => !isInternal && !after.get(key)?.isInternal)
    .map(([key, setting]) => ({ key, before: setting.default, after: after.get(key)?.default ?? null }))
    .filter((setting) => (setting.before ?? '""') !== (setting.after ?? '""'));
}

/** The values that a version refuses: "log.segment.bytes=524288 is less than 1048576". */
export function findRefusedValues(
  used: Readonly<Record<string, string>>,
  documented: DocumentedSettings,
): string[] {
  return Object.entries(used).flatMap(([key, value]) => {
    const setting = documented.get(key);
    const rule = setting && findBrokenRule(value, setting);
    return rule === undefined ? [] : [`${key}=${maskSetting(key, value)} ${rule}`];
  });
}

/** Controllers read these too, but those of the test cluster do not get them. */
const alsoOfControllers =
  /^(delete\.topic|principal\.builder|delegation\.token|password\.encoder|remote\.log\.storage\.system)\.|\.policy\.class\.name$|^(ssl|sasl\.kerberos)\.principal\./;

/** The settings of a broker's file that separate controllers need too, as `key=value` without secrets. */
export function listControllerSettings(written: Readonly<Record<string, string>>): string[] {
  const others = Object.entries(written).filter(
    ([key]) => topicDefaultKeys.includes(key) || alsoOfControllers.test(key),
  );
  return listMaskedSettings({ ...Object.fromEntries(others), ...selectControllerSettings(written) });
}

export type TestCluster = Pick<WantedCluster, 'modes' | 'sizes' | 'settings'>;

/** A migration is switched on phase by phase. */
const migrationKey = 'zookeeper.metadata.migration.enable';

/** One broker's rack would put all brokers into one zone. */
export const belongsToCluster = (key: string): boolean =>
  reservedKafkaKeys.has(key) || securitySettings.test(key) || key === 'broker.rack' || key === migrationKey;

const withoutCounterpart = ['metadata.log.dir', 'control.plane.listener.name', 'early.start.listeners'];

/**
 * Whether the test cluster has its own value for a setting that belongs to a cluster. Otherwise it runs
 * without the setting.
 */
function hasOwnValue(key: string, { modes, sizes, settings }: TestCluster): boolean {
  const { protocol, mechanism } = getSecurity(settings);
  const name = key.replace(/^listener\.name\.[^.]+\.([^.]+\.(?=sasl\.))?/, '');
  if (/^(authorizer\.class\.name|super\.users)$/.test(name))
    return modes.some((mode) => hasAuthorizer(mode, settings));
  if (/^ssl\.(key|keystore|truststore)\./.test(name)) return protocol.endsWith('SSL');
  if (/^ssl\.(client\.auth|principal\.mapping\.rules)$/.test(name)) return protocol === 'SSL';
  if (/^sasl\.(enabled\.mechanisms|jaas\.config|mechanism\.)/.test(name)) return mechanism !== undefined;
  if (key === 'zookeeper.set.acl') return protocol !== 'PLAINTEXT';
  if (key === 'broker.rack') return sizes.zones !== undefined;
  return !securitySettings.test(key) && !withoutCounterpart.includes(key);
}
