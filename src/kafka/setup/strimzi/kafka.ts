/** Translates Strimzi's Kafka resource into the settings that the operator gives to the brokers. */

import { least, max, sum } from 'd3-array';
import { z } from 'zod';
import { UsageError } from '../../../base/errors.ts';
import { parseBytes } from '../../../base/text/bytes.ts';
import type { YamlDocument } from '../../../base/text/parse-yaml.ts';
import type { StandingMode } from '../../../model/cluster/mode.ts';
import { type BrokerSettings, readGracePeriod } from '../broker-properties.ts';
import { count, flag, optionalMap, parseResource } from '../yaml-fields.ts';
import { isIgnoredByStrimzi } from './ignored-settings.ts';
import { mergesTemplates } from './releases.ts';
import { clusterLabel, configSchema, findResources, metadataSchema, misplaced } from './resources.ts';
import { type OperatorStatus, readOperatorStatus, statusSchema } from './status.ts';

/**
 * What the resources say about the cluster besides its settings. A field is missing if they do not say it.
 */
export interface StrimziCluster {
  /** The name of the Kafka resource. */
  name?: string;
  version?: string | undefined;
  metadataVersion?: string | undefined;
  mode?: StandingMode | undefined;
  brokers?: number | undefined;
  zookeepers?: number | undefined;
  /** The timeouts in `spec.zookeeper.config`. The test cluster gets them only from `--set`. */
  zookeeperTimeouts?: Record<string, string>;
  /** The operator gives each broker a `broker.rack`. */
  isRackAware?: boolean;
  /** The most JBOD volumes that a broker has; missing if no broker has several. */
  logDirectories?: number;
  /** Before Strimzi had node pools, `spec.kafka` and `spec.zookeeper` were the two pools. */
  pools?: NodePool[];
  /** Keys of `spec.kafka.config` that the operator does not give to the brokers. */
  ignored: string[];
  operator?: OperatorStatus | undefined;
}

export const nodePoolSchema = z.object({
  name: z.string(),
  replicas: z.int(),
  isBroker: z.boolean(),
  isController: z.boolean(),
  /** Whether a new pod begins with an empty disk. */
  isEphemeral: z.boolean(),
});

export type NodePool = z.output<typeof nodePoolSchema>;

const zookeeperTimeout = /^(tickTime|(init|sync)Limit|(min|max)SessionTimeout)$/;

const listenerSchema = z.object({
  name: z.string(),
  port: count,
  tls: flag,
  authentication: optionalMap(
    z.object({
      type: z.enum(['tls', 'scram-sha-512', 'oauth', 'custom']),
      enablePlain: flag.optional(),
      sasl: flag.optional(),
      listenerConfig: optionalMap(z.object({ 'sasl.enabled.mechanisms': z.string().optional() })),
    }),
  ),
});
type Listener = z.output<typeof listenerSchema>;

const volumeSchema = z.object({ type: z.string().optional(), size: z.string().optional() });
const storageSchema = optionalMap(volumeSchema.extend({ volumes: optionalMap(z.array(volumeSchema)) }));

const templateSchema = optionalMap(
  z.object({ pod: optionalMap(z.object({ terminationGracePeriodSeconds: optionalMap(count) })) }),
);

const kafkaSchema = z.object({
  metadata: metadataSchema.extend({ generation: z.string().optional() }),
  spec: z.object({
    kafka: z.object({
      version: z.string().optional(),
      metadataVersion: z.string().optional(),
      replicas: count.optional(),
      storage: storageSchema,
      listeners: z.array(listenerSchema).nonempty(),
      authorization: optionalMap(z.object({ type: z.string() })),
      rack: z.unknown().optional(),
      tieredStorage: z.unknown().optional(),
      template: templateSchema,
      config: configSchema,
    }),
    zookeeper: optionalMap(
      z.object({ replicas: count.optional(), storage: storageSchema, config: configSchema }),
    ),
    config: misplaced('spec.kafka'),
    authorization: misplaced('spec.kafka'),
  }),
  status: optionalMap(statusSchema),
});

const poolSchema = z.object({
  metadata: metadataSchema,
  spec: z.object({
    replicas: count,
    roles: z.array(z.enum(['broker', 'controller'])),
    storage: storageSchema,
    template: templateSchema,
  }),
});

/**
 * @returns undefined if the documents have no Kafka resource
 * @throws UsageError if they have several, or the resource is not valid
 */
export function readStrimziKafka(
  documents: readonly YamlDocument[],
): (BrokerSettings & { cluster: StrimziCluster }) | undefined {
  const all = findResources(documents, 'Kafka').map((resource) => parseResource(kafkaSchema, resource));
  if (all.length > 1) {
    throw new UsageError(
      `the file contains several Kafka resources (${all.map(({ metadata }) => metadata.name).join(', ')}); pass a file with only the cluster that you want to test`,
    );
  }
  if (all[0] === undefined) return undefined;
  const { metadata, spec, status } = all[0];
  const { listeners, authorization, tieredStorage, config = {} } = spec.kafka;
  const version = status?.kafkaVersion ?? spec.kafka.version;
  const operator = readOperatorStatus(status, metadata.generation);
  const ignored = Object.keys(config).filter((name) => isIgnoredByStrimzi(name, { version, operator }));
  const poolResources = findResources(documents, 'KafkaNodePool')
    .map((resource) => parseResource(poolSchema, resource))
    .filter((pool) => (pool.metadata.labels?.[clusterLabel] ?? metadata.name) === metadata.name);
  const pools = poolResources.map(toNodePool);
  const ofBrokers = poolResources.flatMap((pool) => (pool.spec.roles.includes('broker') ? pool.spec : []));
  const storages = (pools.length > 0 ? ofBrokers : [spec.kafka]).map(({ storage }) => storage);
  const logDirectories = Math.max(...storages.map((storage) => storage?.volumes?.length ?? 1));
  const stopTimeouts = (ofBrokers.length > 0 ? ofBrokers : [spec.kafka]).map(({ template }) => {
    const isInherited = mergesTemplates(operator?.version, version) ? !template?.pod : !template;
    return readGracePeriod(
      (isInherited ? spec.kafka.template : template)?.pod?.terminationGracePeriodSeconds,
    );
  });
  const diskBytes = max(storages, (storage) =>
    sum(storage?.volumes ?? [storage], (volume) => parseBytes(volume?.size ?? '')),
  );
  const hasZooKeeper = Boolean(spec.zookeeper) && metadata.annotations?.['strimzi.io/kraft'] !== 'enabled';
  const allPools = [
    ...(pools.length > 0 ? pools : toImplicitPool('kafka', 'broker', spec.kafka)),
    ...(hasZooKeeper ? toImplicitPool('zookeeper', 'controller', spec.zookeeper!) : []),
  ];
  const timeouts = Object.entries((hasZooKeeper && spec.zookeeper?.config) || {}).filter(([key]) =>
    zookeeperTimeout.test(key),
  );
  return {
    notes: [
      ignored.length > 0 &&
        `ignoring ${ignored.join(', ')}, because Strimzi does not allow ${ignored.length === 1 ? 'this setting' : 'these settings'} in spec.kafka.config`,
      timeouts.length > 0 &&
        `kafka-chaos takes ZooKeeper's ${timeouts.map(([key]) => key).join(', ')} only from --set, not from spec.zookeeper.config`,
    ].filter((note) => note !== false),
    settings: {
      ...Object.fromEntries(Object.entries(config).filter(([key]) => !ignored.includes(key))),
      ...translateListeners(listeners),
      // The test cluster has its own authorizer and no remote storage, so these two settings only
      // tell what the brokers have.
      ...(authorization !== undefined && { 'authorizer.class.name': authorization.type }),
      ...(Boolean(tieredStorage) && { 'remote.log.storage.system.enable': 'true' }),
    },
    stopTimeout: least(stopTimeouts, ({ ms }) => ms),
    diskBytes: diskBytes || undefined,
    cluster: {
      name: metadata.name,
      version,
      metadataVersion: status?.kafkaMetadataVersion ?? spec.kafka.metadataVersion,
      brokers: spec.kafka.replicas,
      ...(Boolean(spec.kafka.rack) && { isRackAware: true }),
      ...(logDirectories > 1 && { logDirectories }),
      // Only the node pools show whether the nodes are combined.
      mode: 'kraft',
      ...describePools(pools),
      ...(allPools.length > 0 && { pools: allPools }),
      ...(hasZooKeeper && { mode: 'zk', zookeepers: spec.zookeeper?.replicas }),
      ...(timeouts.length > 0 && { zookeeperTimeouts: Object.fromEntries(timeouts) }),
      ignored,
      operator,
    },
  };
}

function toNodePool({ metadata, spec: { replicas, roles, storage } }: z.output<typeof poolSchema>): NodePool {
  return {
    name: metadata.name,
    replicas,
    isBroker: roles.includes('broker'),
    isController: roles.includes('controller'),
    isEphemeral: (storage?.volumes ?? [storage]).every((volume) => volume?.type === 'ephemeral'),
  };
}

function toImplicitPool(
  name: string,
  role: 'broker' | 'controller',
  { replicas, storage }: Omit<NonNullable<z.output<typeof kafkaSchema>['spec']['zookeeper']>, 'config'>,
): NodePool[] {
  if (replicas === undefined || storage === undefined) return [];
  return [toNodePool({ metadata: { name }, spec: { replicas, roles: [role], storage } })];
}

function describePools(pools: NodePool[]): Pick<StrimziCluster, 'mode' | 'brokers'> {
  const ofBrokers = pools.filter(({ isBroker }) => isBroker);
  if (ofBrokers.length === 0) return {};
  return {
    mode: ofBrokers.some(({ isController }) => isController) ? 'kraft-combined' : 'kraft',
    brokers: sum(ofBrokers, ({ replicas }) => replicas),
  };
}

/**
 * Leaves out the operator's own listeners for replication and for the quorum. They always have TLS, but
 * clients cannot use them.
 */
function translateListeners(listeners: readonly Listener[]): Record<string, string> {
  const translated = listeners.map((listener) => {
    const mechanisms = findMechanisms(listener);
    const protocol = `${mechanisms === undefined ? '' : 'SASL_'}${listener.tls ? 'SSL' : 'PLAINTEXT'}`;
    return { name: `${listener.name}-${listener.port}`, port: listener.port, protocol, mechanisms };
  });
  return {
    listeners: translated.map(({ name, port }) => `${name}://:${port}`).join(),
    'listener.security.protocol.map': translated.map(({ name, protocol }) => `${name}:${protocol}`).join(),
    ...Object.fromEntries(
      translated.flatMap(({ name, mechanisms }) =>
        mechanisms === undefined ? [] : [[`listener.name.${name}.sasl.enabled.mechanisms`, mechanisms]],
      ),
    ),
  };
}

/** @returns undefined for a listener without SASL */
function findMechanisms({ authentication }: Listener): string | undefined {
  if (authentication?.type === 'scram-sha-512') return 'SCRAM-SHA-512';
  if (authentication?.type === 'oauth')
    return authentication.enablePlain ? 'OAUTHBEARER,PLAIN' : 'OAUTHBEARER';
  if (!authentication?.sasl) return undefined;
  return authentication.listenerConfig?.['sasl.enabled.mechanisms'] ?? 'GSSAPI';
}
