/** Makes a broker the controller again, with the same steps as src/jobs/upgrade/run/rollback.ts. */

import { type Block, check, place, shell, text } from './blocks.ts';
import { stopKafka } from './commands.ts';

export const returnToZooKeeper = (): Block[] => [
  place('each controller'),
  ...check({
    meaning: 'ZooKeeper has all metadata changes.',
    command: 'read_metric ZkWriteBehindLag',
    output: '0',
  }),
  text(
    'If this check does not pass within a minute, go on anyway. The changes that have not reached ZooKeeper are then lost.',
  ),
  text(
    'From the next command until `/controller` is deleted, the cluster has no controller and cannot elect leaders. Disable the automatic restart of the controllers, open a shell on a broker now, and have its commands ready.',
  ),
  place('each controller, all at once'),
  shell(stopKafka('controller')),
  place('one broker, immediately'),
  text(
    "Raise ZooKeeper's controller epoch above that of KRaft, or partitions may be left without a leader (KAFKA-20488). Then delete the two znodes, so that a broker becomes the controller:",
  ),
  shell(
    'CONTROLLER=$(zk get /controller | grep brokerid) &&',
    `  KRAFT_EPOCH=$(echo "$CONTROLLER" | sed -n 's/.*"kraftControllerEpoch":\\([0-9]*\\).*/\\1/p') &&`,
    "  EPOCH=$(zk get /controller_epoch | grep -x '[0-9][0-9]*') &&",
    '  if [ "$EPOCH" -le $((KRAFT_EPOCH)) ]; then zk set /controller_epoch $((KRAFT_EPOCH + 1)); fi &&',
    '  zk delete /controller &&',
    '  zk delete /migration',
  ),
  ...check({
    meaning: 'A broker is the controller.',
    command: `zk get /controller | grep -c '"kraftControllerEpoch":-1'`,
    output: '1',
  }),
];
