/** Combines what `init` read from the team's cluster with the state that the team's files show. */
import { placeholder } from '../../base/secrets/names.ts';
import { type ClusterState, nameMetadataVersion } from './cluster-state.ts';
import type { SetupFiles } from './read-setup.ts';

export interface RealState extends ClusterState {
  settings: Record<string, string>;
  metadataVersion: string | undefined;
  /** The status or setting that shows an unfinished migration. */
  migrationSign: string | undefined;
}

const migrationKey = 'zookeeper.metadata.migration.enable';

export function findRealState({ brokerConfig, partitions = [], origin }: SetupFiles): RealState {
  const { cluster, settings } = brokerConfig ?? {};
  const state = { ...origin?.state, operator: cluster?.operator ?? origin?.state?.operator };
  const reassigned = new Set(partitions.flatMap(({ topic, reassignment }) => (reassignment ? topic : [])));
  // A copy lacks them if `init` was not allowed to list them, or was an earlier version.
  const showsReassignments = origin === undefined ? partitions.length > 0 : reassigned.size > 0;
  return {
    ...state,
    ...(showsReassignments && { reassignedTopics: [...reassigned] }),
    settings: { ...state.settings, ...settings },
    metadataVersion: cluster?.metadataVersion ?? nameMetadataVersion(state),
    migrationSign: findMigrationSign(state),
  };
}

/** The settings of the file, and a placeholder for each one whose value Kafka hides. */
export const addHiddenSettings = ({ brokerConfig }: SetupFiles): Record<string, string> => ({
  ...Object.fromEntries((brokerConfig?.hidden ?? []).map((key) => [key, placeholder])),
  ...brokerConfig?.settings,
});

/** @returns the operator or provider that writes the files of the nodes, and restarts them */
export const findManager = (files: SetupFiles): string | undefined =>
  (files.brokerConfig?.cluster ?? files.origin?.state?.operator) === undefined ? files.provider : 'Strimzi';

/** Only running brokers count, because a file may be prepared for a migration that has not begun. */
function findMigrationSign({ operator, settings }: ClusterState): string | undefined {
  const phase = operator?.metadataState;
  if (phase) return ['ZooKeeper', 'KRaft'].includes(phase) ? undefined : `Strimzi reports ${phase}`;
  return settings?.[migrationKey] === 'true' ? `a broker has ${migrationKey}=true` : undefined;
}
