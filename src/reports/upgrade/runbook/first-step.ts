/** What must be true before anything is changed. */

import { capitalize } from '../../risks.ts';
import { type Block, type Check, check, type Instructions, place, text } from './blocks.ts';
import { areReplicasInSync, topicsTool } from './commands.ts';
import { findStepOfFinding, listFindings } from './outline.ts';
import type { StepContext } from './step-context.ts';

const canRestart: Check = {
  meaning: 'No partition refuses writes while one of its brokers restarts.',
  command: `${topicsTool} --describe --at-min-isr-partitions`,
  output: '',
};

const ofZooKeeper: Check[] = [
  { meaning: 'You can read from ZooKeeper.', command: 'zk get /controller | grep -c brokerid', output: '1' },
  {
    meaning: 'No earlier attempt has left /migration, which would make the controllers skip the copy.',
    command: `zk get /migration 2>/dev/null | grep -c '"kraft_metadata_offset":[0-9]'`,
    output: '0',
  },
];

export function checkCluster({ request }: StepContext): Instructions {
  const isMigration = request.mode === 'zk-to-kraft';
  const items = listFindings(request)
    .filter((finding) => finding.severity !== 'optional' && !findStepOfFinding(request, finding))
    .map(({ problem, remedy }) => `${capitalize(problem)}: ${remedy}.`);
  const changes: Block[] = [
    text('No later step makes these required changes, so make them now:'),
    { kind: 'list', items },
  ];
  return {
    blocks: [
      ...(items.length === 0 ? [] : changes),
      text(
        `Go through "Check in production" in the report.${isMigration ? " Back up ZooKeeper's data directory." : ''}`,
      ),
      place('one broker'),
      ...check(areReplicasInSync, canRestart, ...(isMigration ? ofZooKeeper : [])),
    ],
    wayBack: [],
  };
}
