/** Finds what keeps the user's controllers from forming a quorum again after they restart. */

import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { compareVersions } from '../../../model/cluster/mode.ts';
import type { Properties } from '../model/edit.ts';
import { type SetupProblem, type Upgrade, unknownValue } from './finding.ts';

/** The controllers of a dynamic quorum (KIP-853) find the voters in their log, and not in their settings. */
export const needsDynamicQuorum = (settings: Properties): boolean =>
  Boolean(settings['controller.quorum.bootstrap.servers']) && !settings['controller.quorum.voters'];

export function checkControllerQuorum({ brokerConfig }: SetupFiles, { from }: Upgrade): SetupProblem[] {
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
