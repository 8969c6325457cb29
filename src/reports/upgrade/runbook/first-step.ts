/** What must be true before anything is changed. */

import { capitalize } from '../../risks.ts';
import { type Block, type Check, check, type Instructions, place, text } from './blocks.ts';
import { areReplicasInSync, canUseZooKeeper, isRunningVersion, topicsTool } from './commands.ts';
import { findStepOfFinding, listFindings } from './outline.ts';
import type { StepContext } from './step-context.ts';

const listPartitions = (meaning: string, filter: string): Check => ({
  meaning,
  command: `${topicsTool} --describe --${filter}-partitions`,
  output: '',
});

const ofPartitions: Check[] = [
  listPartitions('Every partition has a leader.', 'unavailable'),
  areReplicasInSync,
  listPartitions('Every partition can accept writes.', 'under-min-isr'),
  listPartitions('Every partition can accept writes with one broker down.', 'at-min-isr'),
];

const hasNoEarlierAttempt: Check = {
  meaning: 'ZooKeeper has no data from an earlier migration.',
  command: `zk get /migration 2>/dev/null | grep -c '"kraft_metadata_offset":[0-9]'`,
  output: '0',
};

const ofZooKeeper: Block[] = [
  ...check(canUseZooKeeper, hasNoEarlierAttempt),
  text(
    'With data from an earlier migration, the controllers would skip the copy. If that migration was rolled back, run `zk delete /migration`.',
  ),
];

export function checkCluster({ request }: StepContext): Instructions {
  const isMigration = request.mode === 'zk-to-kraft';
  const items = listFindings(request)
    .filter((finding) => finding.severity !== 'optional' && !findStepOfFinding(request, finding))
    .map(({ problem, remedy }) => `${capitalize(problem)}: ${remedy}.`);
  const changes: Block[] = [text('Make these changes before you start:'), { kind: 'list', items }];
  return {
    blocks: [
      ...(items.length === 0 ? [] : changes),
      text(
        `Go through "Check in production" in the report.${isMigration ? " Back up ZooKeeper's data directory." : ''}`,
      ),
      place('each broker'),
      ...check(isRunningVersion(request.from)),
      place('one broker'),
      ...check(...ofPartitions),
      text(
        'If the last check lists partitions, raise their replication factor, or accept their outage during each restart.',
      ),
      ...(isMigration ? ofZooKeeper : []),
    ],
    wayBack: [],
  };
}
