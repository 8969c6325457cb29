export const mirrorPartitions = 3;
export const recordsPerSecond = 100;

/** Records are numbered from 0, and the number decides the partition. */
export const getPartition = (id: number): number => id % mirrorPartitions;
/** The records of the aborted transaction have negative ids. */
export const abortedIds = Array.from({ length: 10 }, (_, i) => -1 - i);

/** The new group begins to read when MirrorMaker is already running. */
export const groupNames = ['current', 'lagging', 'new'] as const;
export type GroupName = (typeof groupNames)[number];
export const laggingByMs = 20_000;

export const mapGroups = <T>(create: (group: GroupName) => T): Record<GroupName, T> =>
  Object.fromEntries(groupNames.map((group) => [group, create(group)])) as Record<GroupName, T>;

export const regions = ['primary', 'standby'] as const;
export type Region = (typeof regions)[number];

export const offsetResets = ['latest', 'earliest'] as const;
export type OffsetReset = (typeof offsetResets)[number];

export const fileFormats = ['properties', 'strimzi'] as const;

/** The settings that explain findings: which part of MirrorMaker reads each, and its default. */
export const knownSettings = {
  'sync.group.offsets.enabled': { of: 'checkpointConnector', defaultValue: 'false' },
  'sync.group.offsets.interval.seconds': { of: 'checkpointConnector', defaultValue: '60' },
  'emit.checkpoints.enabled': { of: 'checkpointConnector', defaultValue: 'true' },
  'emit.checkpoints.interval.seconds': { of: 'checkpointConnector', defaultValue: '60' },
  'refresh.groups.enabled': { of: 'checkpointConnector', defaultValue: 'true' },
  'refresh.groups.interval.seconds': { of: 'checkpointConnector', defaultValue: '600' },
  'offset.lag.max': { of: 'sourceConnector', defaultValue: '100' },
  'replication.factor': { of: 'sourceConnector', defaultValue: '2' },
  'consumer.isolation.level': { of: 'sourceConsumer', defaultValue: 'read_uncommitted' },
  'offset.flush.interval.ms': { of: 'worker', defaultValue: '60000' },
  'exactly.once.source.support': { of: 'worker', defaultValue: 'disabled' },
} as const;
export type SettingName = keyof typeof knownSettings;
export type EffectiveSettings = Record<SettingName, string>;

export const isOn = (value: string): boolean => value.toLowerCase() === 'true';

/** @returns undefined if MirrorMaker writes no offsets of consumer groups to the standby cluster */
export function getSyncIntervals(
  settings: EffectiveSettings,
): { checkpointMs: number; syncMs: number } | undefined {
  const checkpointMs = Number(settings['emit.checkpoints.interval.seconds']) * 1_000;
  const syncMs = Number(settings['sync.group.offsets.interval.seconds']) * 1_000;
  const isEnabled =
    isOn(settings['sync.group.offsets.enabled']) && isOn(settings['emit.checkpoints.enabled']);
  // A negative interval switches the task off.
  return isEnabled && checkpointMs >= 0 && syncMs >= 0 ? { checkpointMs, syncMs } : undefined;
}

/** @returns Infinity if MirrorMaker looks for groups only when it starts */
export function getRefreshMs(settings: EffectiveSettings): number {
  const refreshMs = Number(settings['refresh.groups.interval.seconds']) * 1_000;
  return isOn(settings['refresh.groups.enabled']) && refreshMs >= 0 ? refreshMs : Infinity;
}

export const isExactlyOnce = (settings: EffectiveSettings): boolean =>
  settings['exactly.once.source.support'].toLowerCase() === 'enabled';

export const defaultMirrorVersion = '4.3.1';
