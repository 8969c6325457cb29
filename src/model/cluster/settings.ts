/**
 * Settings that a run adds to the defaults of Kafka and ZooKeeper, from `--set role:key=value` or from an
 * experiment.
 *
 * Kafka and ZooKeeper silently ignore keys that they do not know. Such keys are rejected here, because a run
 * would otherwise measure the defaults.
 */
import { UsageError } from '../../base/errors.ts';
import type { Mode } from './mode.ts';
import { findNodes, type Role, type Topology } from './topology.ts';
import { isZooKeeperKey } from './zookeeper-settings.ts';

const kafkaRoles = ['broker', 'controller'] as const satisfies Role[];
const nodeRoles = [...kafkaRoles, 'zookeeper'] as const satisfies Role[];
/** The topic under test, the producers of applications, and the running consumer. */
export const workloadRoles = ['topic', 'producer', 'consumer'] as const;

/**
 * `cluster` has the settings of the cluster as a whole (cluster-settings.ts). `fault` has the parameters
 * of the faults, and `mirror` is MirrorMaker.
 */
const configurable = [...nodeRoles, ...workloadRoles, 'cluster', 'fault', 'mirror'] as const;
type Configurable = (typeof configurable)[number];

export type Settings = Readonly<Partial<Record<Configurable, Readonly<Record<string, string>>>>>;

/** Parses arguments such as `broker:replica.lag.time.max.ms=10000`. The last value of a key wins. */
export function parseSettings(arguments_: readonly string[]): Settings {
  const settings: Partial<Record<Configurable, Record<string, string>>> = {};
  for (const argument of arguments_) {
    const match = /^([a-z]+):([^=\s]+)=(.*)$/.exec(argument);
    const role = match?.[1] as Configurable | undefined;
    if (match === null || role === undefined || !configurable.includes(role)) {
      throw new UsageError(
        `--set ${argument} is not of the form role:key=value, such as controller:broker.session.timeout.ms=4000; roles are ${configurable.join(', ')}`,
      );
    }
    settings[role] = { ...settings[role], [match[2]!]: match[3]! };
  }
  return settings;
}

/**
 * Leaves out the arguments that a later one overrides, because a command line takes each setting only once.
 */
export const omitOverridden = (arguments_: readonly string[]): string[] => [
  ...new Map(arguments_.map((argument) => [argument.split('=')[0], argument])).values(),
];

export function formatSettings(settings: Settings): string[] {
  return Object.entries(settings).flatMap(([role, values]) =>
    Object.entries(values).map(([key, value]) => `${role}:${key}=${value}`),
  );
}

/** Merges settings; values in `above` replace those in `below`. */
export function mergeSettings(below: Settings, above: Settings): Settings {
  return Object.fromEntries(configurable.map((role) => [role, { ...below[role], ...above[role] }]));
}

/** Changes the settings of a broker or a topic. In the edit, null removes a setting. */
export function applyEdit(
  settings: Readonly<Record<string, string>>,
  edit: Readonly<Record<string, string | null>>,
): Readonly<Record<string, string>> {
  const entries = Object.entries({ ...settings, ...edit });
  return Object.fromEntries(entries.filter((entry): entry is [string, string] => entry[1] !== null));
}

/**
 * Settings of brokers that give replicas to topics without options, as in most production clusters.
 * @param options.hasTopicsFile the topics of that file would inherit `min.insync.replicas`, so it is left out
 */
export function replicateTopics(
  brokers: number,
  { hasTopicsFile }: { hasTopicsFile: boolean },
): Record<string, string> {
  const replicas = Math.min(3, brokers);
  return {
    'default.replication.factor': String(replicas),
    ...(!hasTopicsFile && { 'min.insync.replicas': String(Math.max(1, replicas - 1)) }),
  };
}

/** Whether only the Kafka version of the cluster can tell if the settings are valid. */
export function hasKafkaSettings(settings: Settings): boolean {
  return kafkaRoles.some((role) => Object.keys(settings[role] ?? {}).length > 0);
}

/**
 * @param kafkaKeys of this Kafka version; undefined if they are not available
 * @throws UsageError for an unknown key, a value that Kafka refuses, a reserved key, or a role that the
 *   cluster does not have
 */
export function rejectUnknownSettings(
  topology: Topology,
  settings: Settings,
  kafkaVersion: string,
  kafkaKeys: DocumentedSettings | undefined,
): void {
  rejectReservedSettings(settings);
  rejectKeys(settings, (role, key, value) => {
    if (role === 'zookeeper' && !isZooKeeperKey(key)) return `ZooKeeper has no setting "${key}"`;
    if (findNodes(topology, role).length === 0) return `a cluster in ${topology.mode} mode has no ${role}`;
    if (role === 'zookeeper' || kafkaKeys === undefined) return undefined;
    const documented = kafkaKeys.get(key);
    if (authorizerKeys.has(key)) return undefined;
    if (documented === undefined) return `Kafka ${kafkaVersion} has no setting "${key}"`;
    const rule = findBrokenRule(value, documented);
    return rule && `${value} ${rule}`;
  });
}

/** @throws UsageError for a key that kafka-chaos sets itself */
export function rejectReservedSettings(settings: Settings): void {
  rejectKeys(settings, (role, key) => {
    const isReserved = role === 'zookeeper' ? reservedZooKeeperKey.test(key) : reservedKafkaKeys.has(key);
    return isReserved
      ? 'kafka-chaos manages this setting itself, so you cannot change it; remove the setting'
      : undefined;
  });
}

/** @param findProblem returns undefined for a valid setting */
function rejectKeys(
  settings: Settings,
  findProblem: (role: Role, key: string, value: string) => string | undefined,
): void {
  for (const role of nodeRoles) {
    for (const [key, value] of Object.entries(settings[role] ?? {})) {
      const problem = findProblem(role, key, value);
      if (problem !== undefined) throw new UsageError(`setting ${role}:${key}: ${problem}`);
    }
  }
}

/**
 * Keys that take effect on one role where brokers and controllers are separate processes. In Kafka 3.9 and
 * 4.x, ControllerServer reads the session timeout and the leader rebalancing, BrokerLifecycleManager sends
 * heartbeats, ReplicaManager checks the lag.
 */
const effectiveOn: Readonly<Record<string, (typeof kafkaRoles)[number]>> = {
  'broker.session.timeout.ms': 'controller',
  'auto.leader.rebalance.enable': 'controller',
  'leader.imbalance.check.interval.seconds': 'controller',
  'broker.heartbeat.interval.ms': 'broker',
  'replica.lag.time.max.ms': 'broker',
};

/** Settings of Kafka's authorizers, which no command lists. Brokers and controllers read them. */
export const authorizerKeys: ReadonlySet<string> = new Set(['super.users', 'allow.everyone.if.no.acl.found']);

/** In KRaft, the controllers create topics, with their own defaults (KAFKA-19655). */
export const topicDefaultKeys: readonly string[] = [
  'default.replication.factor',
  'min.insync.replicas',
  'num.partitions',
];

/** A migration removes these from a broker when it restarts in KRaft mode, together with `zookeeper.*`. */
export const keysRemovedInKRaft: readonly string[] = [
  'inter.broker.protocol.version',
  'log.message.format.version',
  'control.plane.listener.name',
];

/** Both roles read these, but the controllers hold the elections. */
const ofElections = /^(unclean\.leader\.election\.|controller\.quorum\..+\.ms$)/;

/** Whether the controllers' value counts in KRaft. The leader of a partition checks `min.insync.replicas`. */
export const takesEffectOnControllers = (key: string): boolean =>
  effectiveOn[key] === 'controller' ||
  ofElections.test(key) ||
  (topicDefaultKeys.includes(key) && key !== 'min.insync.replicas');

/** The settings of a broker's file that take effect on controllers. */
export function selectControllerSettings(ofBroker: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(ofBroker).filter(
      ([key]) => effectiveOn[key] === 'controller' || ofElections.test(key) || authorizerKeys.has(key),
    ),
  );
}

/**
 * The other role may have a key as well, as in production: brokers up to 3.9.1 derive the timeout of their
 * heartbeats from the session.
 * @throws UsageError for a key that only has a role on which it does not take effect
 */
export function rejectUnreadSettings(mode: Mode, settings: Settings): void {
  if (mode !== 'kraft') return;
  rejectKeys(settings, (role, key) => {
    const effective = effectiveOn[key] ?? role;
    if (role === 'zookeeper' || effective === role || settings[effective]?.[key] !== undefined)
      return undefined;
    return `in ${mode} mode, only ${effective}s use this setting; set ${effective}:${key} instead`;
  });
}

/**
 * Kafka keys for identity, addresses and directories. kafka-chaos sets them, because its links and faults
 * depend on them.
 */
export const reservedKafkaKeys: ReadonlySet<string> = new Set([
  ...['listeners', 'advertised.listeners', 'listener.security.protocol.map', 'inter.broker.listener.name'],
  ...['security.inter.broker.protocol', 'control.plane.listener.name', 'controller.listener.names'],
  ...['controller.quorum.voters', 'controller.quorum.bootstrap.servers'],
  ...['process.roles', 'node.id', 'broker.id', 'broker.id.generation.enable'],
  ...['log.dir', 'log.dirs', 'metadata.log.dir', 'zookeeper.connect'],
  ...['early.start.listeners', 'advertised.host.name', 'advertised.port', 'host.name', 'port'],
]);

const reservedZooKeeperKey = /^(dataDir|dataLogDir|clientPort|server\.\d+)$/;

export interface DocumentedSetting {
  /** null without a default. */
  default: string | null;
  /** Such as `int`. */
  type: string;
  /** Such as `[1,...]`; empty if the type allows all values. */
  validValues: string;
  isDeprecated?: true;
  /** Kafka does not document it, so its default is unknown. */
  isInternal?: true;
}

/** Each has its own list in Kafka's documentation. The clients are those of Java. */
export type SettingsOwner = 'nodes' | 'topics' | 'producer' | 'consumer';

export type DocumentedSettings = ReadonlyMap<string, DocumentedSetting>;

const entities: Record<string, string> = {
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#39;': "'",
  '&amp;': '&',
};

/**
 * Parses the settings that a Kafka version documents.
 * @param html the output of Kafka's `ConfigDef.toHtml`
 */
export function parseDocumentedSettings(html: string): DocumentedSettings {
  const toText = (html: string) =>
    html.replaceAll(/<[^>]+>/g, '').replaceAll(/&(lt|gt|quot|#39|amp);/g, (entity) => entities[entity]!);
  return new Map(
    Array.from(html.matchAll(/<h4><a id="([^"]+)"[\s\S]*?<\/table>/g), ([entry, key]) => {
      const read = (name: string) => {
        const value = new RegExp(`<th>${name}:</th><td>([^]*?)</td>`).exec(entry)?.[1];
        return value === undefined || value === 'null' ? null : toText(value);
      };
      const [type, validValues] = [read('Type') ?? '', read('Valid Values') ?? ''];
      const isDeprecated = /This config(uration)? (is|has been) deprecated/.test(entry);
      return [key!, { default: read('Default'), type, validValues, ...(isDeprecated && { isDeprecated }) }];
    }),
  );
}

const wholeNumbers = new Set(['short', 'int', 'long']);

/**
 * @returns why Kafka refuses a value, such as "is not a whole number"; undefined if the documentation allows
 *   it
 */
export function findBrokenRule(value: string, { type, validValues }: DocumentedSetting): string | undefined {
  const text = value.trim();
  if (type === 'boolean') return /^(true|false)$/i.test(text) ? undefined : 'is neither true nor false';
  if (wholeNumbers.has(type) && !/^[+-]?\d+$/.test(text)) return 'is not a whole number';
  if (type === 'double' && (text === '' || Number.isNaN(Number(text)))) return 'is not a number';
  const limit = findExceededLimit(value, validValues);
  return limit && `is ${Number(text) < Number(limit) ? 'less' : 'greater'} than ${limit}`;
}

/** @param validValues as Kafka documents them, such as "[1,...]" */
export function findExceededLimit(value: string, validValues: string): string | undefined {
  const [, least, most] = /^\[(-?[\d.]+),\.\.\.(?:,([\d.]+))?\]$/.exec(validValues) ?? [];
  if (Number(value) < Number(least)) return least;
  return Number(value) > Number(most) ? most : undefined;
}

/** The name of the topic setting for which a broker setting is the default. */
export const toTopicKey = (key: string): string =>
  key === 'message.max.bytes' ? 'max.message.bytes' : key.replace(/^log\.(cleaner\.)?/, '');
