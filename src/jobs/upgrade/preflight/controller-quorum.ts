/** Finds what keeps the user's controllers from forming a quorum again after they restart. */

import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { compareVersions } from '../../../model/cluster/mode.ts';
import { type Finding, type Properties, type Upgrade, unknownValue } from './finding.ts';

export const checkControllerQuorum = (files: SetupFiles, upgrade: Upgrade): Finding[] => [
  ...requireVoters(files, upgrade),
  ...requirePersistentMetadata(files),
];

/** The controllers of a dynamic quorum (KIP-853) find the voters in their log, and not in their settings. */
export const needsDynamicQuorum = (settings: Properties): boolean =>
  Boolean(settings['controller.quorum.bootstrap.servers']) && !settings['controller.quorum.voters'];

function requireVoters({ brokerConfig }: SetupFiles, { from }: Upgrade): Finding[] {
  if (!needsDynamicQuorum(brokerConfig?.settings ?? {}) || compareVersions(from, '3.9') >= 0) return [];
  return [
    {
      severity: 'blocking',
      problem: `Kafka ${from} has only static quorums, which elect no leader without controller.quorum.voters`,
      remedy: 'keep controller.quorum.voters until you have upgraded the feature kraft.version to 1',
      edit: { 'controller.quorum.voters': unknownValue },
    },
  ];
}

function requirePersistentMetadata({ brokerConfig }: SetupFiles): Finding[] {
  const ofControllers = (brokerConfig?.cluster?.pools ?? []).filter(
    ({ isController, replicas }) => isController && replicas > 0,
  );
  const [pool] = ofControllers;
  if (!pool?.isEphemeral || pool.replicas > 1 || ofControllers.length > 1) return [];
  return [
    {
      severity: 'blocking',
      problem:
        'your only controller has ephemeral storage, so all metadata is lost when the operator replaces its pod',
      remedy: 'do not restart it; move your data to a cluster whose controllers have persistent storage',
    },
  ];
}
