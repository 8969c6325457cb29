/** The mm2.properties of a run: the team's settings, with the addresses of the two test clusters. */

import { UsageError } from '../../../base/errors.ts';
import { javaSecurity } from '../../../kafka/access/client-files.ts';
import type { Access } from '../../../model/cluster/access.ts';
import { type EffectiveSettings, getSyncIntervals, knownSettings } from '../model.ts';
import type { MirrorOptions } from './options.ts';
import { refuseUnknownName } from './setting-names.ts';

export type Properties = Record<string, string>;

/** They lead to other machines, or to files and classes of the team's installation. */
const foreignKey =
  /(^|\.)(bootstrap\.\w+|security\.\w+|(ssl|sasl|rest|config\.providers|metrics|kafka\.metrics)\..+|config\.providers|listeners|metric\.reporters|interceptor\.classes|plugin\.path|clusters)$/;
const foreignValue = /:\/\/|\$\{|^[\w.-]+:\d{2,5}\b/;

/** Whether MirrorMaker must not get this setting. */
export const isForeign = (key: string, value: string): boolean =>
  foreignKey.test(key) || foreignValue.test(value);

/** Strimzi's class only extended that of Kafka. */
const knownClasses: Properties = {
  'io.strimzi.kafka.connect.mirror.IdentityReplicationPolicy':
    'org.apache.kafka.connect.mirror.IdentityReplicationPolicy',
};
const className = /^([a-z]\w*\.)+[A-Z][\w$]*$/;
/** A run has to wait for both intervals, twice. */
const longestIntervalMs = 600_000;

/**
 * Merges the team's settings with those of `--set mirror:…`. A key of `--set` without a prefix applies
 * wherever MirrorMaker reads it.
 * @throws UsageError for a setting with which MirrorMaker cannot run here
 */
export function mergeMirrorSettings(options: MirrorOptions, overrides: Properties = {}): Properties {
  const { source, target } = options;
  const prefixes = [`${source}->${target}.`, `${source}.`, `${target}.`];
  const merged = Object.fromEntries(Object.entries(options.settings).filter((each) => !isForeign(...each)));
  for (const [key, value] of Object.entries(overrides)) {
    if (isForeign(key, value))
      throw new UsageError(
        `--set mirror:${key}: kafka-chaos manages addresses and logins; remove the setting`,
      );
    const hasPrefix = prefixes.some((prefix) => key.startsWith(prefix));
    if (key.includes('->') && !hasPrefix)
      throw new UsageError(
        `--set mirror:${key}: the run tests the flow ${source}->${target}; remove the prefix`,
      );
    refuseUnknownName(key, options);
    for (const prefix of hasPrefix ? [''] : ['', ...prefixes]) merged[prefix + key] = value;
  }
  for (const [key, written] of Object.entries(merged)) {
    const value = knownClasses[written] ?? written;
    merged[key] = value;
    if (className.test(value) && !value.startsWith('org.apache.kafka.'))
      throw new UsageError(
        `MirrorMaker's setting ${key} needs the class ${value}, which is not part of Kafka; remove the setting, or use the class of Kafka that behaves like it`,
      );
  }
  refuseUnusableValues(readEffectiveSettings(options, merged));
  return merged;
}

function refuseUnusableValues(settings: EffectiveSettings): void {
  for (const [name, { defaultValue }] of Object.entries(knownSettings)) {
    const value = settings[name as keyof EffectiveSettings];
    if (/^\d+$/.test(defaultValue) && !/^-?\d+$/.test(value))
      throw new UsageError(`MirrorMaker's setting ${name} must be a whole number, and nothing may follow it`);
    if (/^(true|false)$/.test(defaultValue) && !/^(true|false)$/i.test(value))
      throw new UsageError(`MirrorMaker's setting ${name} must be true or false, and nothing may follow it`);
  }
  const { checkpointMs = 0, syncMs = 0 } = getSyncIntervals(settings) ?? {};
  if (Math.max(checkpointMs, syncMs) > longestIntervalMs)
    throw new UsageError(
      `a run has to wait for the offsets, so emit.checkpoints.interval.seconds and sync.group.offsets.interval.seconds can be at most ${longestIntervalMs / 1_000}`,
    );
}

/** Looks each setting up as MirrorMaker does. It ignores those of clients and workers without an alias. */
export function readEffectiveSettings(
  { source, target }: Pick<MirrorOptions, 'source' | 'target'>,
  properties: Properties,
): EffectiveSettings {
  const flow = `${source}->${target}.`;
  const prefixes = {
    sourceConnector: [flow, ''],
    checkpointConnector: [flow, ''],
    sourceConsumer: [`${flow}source.`, `${source}.`, flow],
    worker: [`${target}.`],
  };
  const entries = Object.entries(knownSettings).map(([name, { of, defaultValue }]) => [
    name,
    prefixes[of].map((prefix) => properties[prefix + name]).find((value) => value !== undefined) ??
      defaultValue,
  ]);
  return Object.fromEntries(entries);
}

export const internalTopics = ['checkpoints.topic', 'heartbeats.topic', 'offset-syncs.topic'];
export const storageTopics = ['offset.storage', 'status.storage', 'config.storage'];

/** @param brokers of each cluster */
export function completeProperties(
  { source, target }: MirrorOptions,
  settings: Properties,
  { topic, brokers }: { topic: string; brokers: number },
): Properties {
  const properties: Properties = {
    clusters: `${source},${target}`,
    topics: topic,
    // These only make it start sooner. Versions before 3.6 ignore `plugin.discovery`.
    'plugin.discovery': 'service_load',
    [`${target}.plugin.discovery`]: 'service_load',
    'offset.storage.partitions': '1',
    'status.storage.partitions': '1',
    ...(brokers === 1 && { 'replication.factor': '1' }),
    ...(brokers < 3 &&
      Object.fromEntries(
        [...internalTopics, ...storageTopics].map((name) => [`${name}.replication.factor`, '3']),
      )),
    ...settings,
    [`${source}->${target}.enabled`]: 'true',
    listeners: 'http://127.0.0.1:0',
  };
  for (const [key, value] of Object.entries(properties))
    if (key.endsWith('replication.factor') && Number(value) > brokers) properties[key] = String(brokers);
  return properties;
}

export function describeAccess(alias: string, access: Access): Properties {
  const settings = { 'bootstrap.servers': access.bootstrapServers.join(','), ...javaSecurity(access) };
  return Object.fromEntries(Object.entries(settings).map(([key, value]) => [`${alias}.${key}`, value]));
}
