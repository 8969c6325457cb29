/**
 * The broker settings that Kafka reads, but leaves out of its documentation. The releases are those whose
 * `KafkaConfig.configDef()` marks the setting as internal.
 */
import { compareVersions, getRelease } from './mode.ts';
import type { DocumentedSetting, DocumentedSettings } from './settings.ts';

type InternalSetting = readonly [key: string, type: string, first: string, last?: string];

const internalSettings: readonly InternalSetting[] = [
  ['controller.performance.always.log.threshold.ms', 'long', '4.0'],
  ['controller.performance.sample.period.ms', 'long', '4.0'],
  ['group.consumer.migration.policy', 'string', '3.9', '3.9'],
  ['group.consumer.regex.refresh.interval.ms', 'int', '4.1'],
  ['group.coordinator.new.enable', 'boolean', '3.5', '4.0'],
  ['group.share.enable', 'boolean', '3.9', '4.2'],
  ['group.share.initialize.retry.interval.ms', 'int', '4.2'],
  ['internal.metadata.delete.delay.millis', 'long', '4.1'],
  ['internal.metadata.log.segment.bytes', 'int', '4.1'],
  ['internal.metadata.max.batch.size.in.bytes', 'int', '4.1'],
  ['internal.metadata.max.fetch.size.in.bytes', 'int', '4.1', '4.2'],
  ['log.initial.task.delay.ms', 'long', '3.8'],
  ['metadata.log.segment.min.bytes', 'int', '3.5', '4.0'],
  ['producer.id.expiration.check.interval.ms', 'int', '3.5'],
  ['server.max.startup.time.ms', 'long', '3.5'],
  ['share.coordinator.cold.partition.snapshot.interval.ms', 'int', '4.1'],
  ['share.coordinator.state.topic.prune.interval.ms', 'int', '4.0'],
  ['unclean.leader.election.interval.ms', 'long', '3.9'],
  ['unstable.api.versions.enable', 'boolean', '3.5'],
  ['unstable.feature.versions.enable', 'boolean', '3.8'],
  ['unstable.metadata.versions.enable', 'boolean', '3.7', '3.7'],
  ['zookeeper.metadata.migration.min.batch.size', 'int', '3.6', '3.9'],
];

export function addInternalSettings(
  documented: DocumentedSettings,
  kafkaVersion: string,
): DocumentedSettings {
  const release = getRelease(kafkaVersion);
  const internal = internalSettings
    .filter(
      ([, , first, last = release]) =>
        compareVersions(first, release) <= 0 && compareVersions(release, last) <= 0,
    )
    .map(([key, type]): [string, DocumentedSetting] => [
      key,
      { default: null, type, validValues: '', isInternal: true },
    ]);
  return new Map([...internal, ...documented]);
}
