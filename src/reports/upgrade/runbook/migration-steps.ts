/** The instructions for the migration from ZooKeeper to KRaft. */

import { findInterBrokerListener } from '../../../model/cluster/listeners.ts';
import { type Block, check, type Instructions, place, shell, text } from './blocks.ts';
import { removeKeys } from './broker-file.ts';
import { areReplicasInSync, passGate, requireValue, startKafka, stopKafka, topicsTool } from './commands.ts';
import { formatGroups } from './controller-file.ts';
import { chooseControllerListener, newPassword } from './controller-listener.ts';
import { applyEdit, formatDiff, type Properties } from './properties.ts';
import { type NodeKind, restartNodes } from './restart.ts';
import type { StepContext, StepWriter } from './step-context.ts';

export const migrationSteps = {
  controllers: startControllers,
  'migration-mode': enterMigrationMode,
  'dual-write': checkCopy,
  'kraft-brokers': moveBrokersToKRaft,
  finalized: finalize,
  'zookeeper-shutdown': shutDownZooKeeper,
} satisfies Record<string, StepWriter>;

const restart = ({ step, diff }: StepContext, kind: NodeKind): Instructions =>
  restartNodes(step, { ...step.stage, kind, diff });

function startControllers({ step, brokers, controllers }: StepContext): Instructions {
  return {
    blocks: [
      text(
        'The controllers form a static quorum, as in the rehearsal. They change nothing in your cluster yet.',
      ),
      ...describeLogins(brokers).map(text),
      place('each controller'),
      text('Save this file as `$CONFIG`:'),
      { kind: 'code', language: 'properties', lines: formatGroups(controllers) },
      text('Format its directory with the id of your existing cluster, and start the controller:'),
      shell(
        `CLUSTER_ID=$(kafka-cluster.sh cluster-id --bootstrap-server "$BOOTSTRAP" --config "$ADMIN_CONFIG" | sed -n 's/^Cluster ID: //p')`,
        // An id can begin with a dash.
        `kafka-storage.sh format --cluster-id=${requireValue('CLUSTER_ID')} --config "$CONFIG" &&`,
        `  ${startKafka(step.stage.to)}`,
      ),
      place('each controller, when all of them are running'),
      ...check(passGate('controllers', 'The quorum is waiting for the brokers.')),
    ],
    wayBack: [
      text(
        'Erase the metadata, so that another attempt starts from nothing. Make sure that nothing starts the controllers again.',
      ),
      place('each controller'),
      shell(stopKafka, `rm -r ${requireValue('METADATA_DIR')}/*`),
    ],
  };
}

/** What the controllers need besides their file. */
function describeLogins(brokers: Properties): string[] {
  const { protocol } = findInterBrokerListener(brokers);
  const { user, name } = chooseControllerListener(brokers);
  const hasTls = protocol.endsWith('SSL');
  return [
    (protocol.startsWith('SASL') || 'zookeeper.set.acl' in brokers) &&
      'The controllers log in to the brokers and to ZooKeeper as a broker does. If that needs a JAAS file, a keytab or a plug-in, install it on the controllers too.',
    hasTls &&
      'Each controller needs its own key store, with a certificate for its host name that the brokers trust.',
    user !== undefined &&
      `All nodes log in to the controllers as the new user \`${user}\`. Replace \`${newPassword}\` with the same password on all controllers and brokers.${hasTls ? '' : ' Like your inter-broker listener, this connection is not encrypted, so the password is visible on the network.'}`,
    user === undefined &&
      Boolean(brokers['authorizer.class.name']) &&
      `On the controllers, \`super.users\` must include the users with which all nodes log in to the listener ${name}.`,
  ].filter((sentence) => sentence !== false);
}

function enterMigrationMode(context: StepContext): Instructions {
  const { blocks, wayBack } = restart(context, 'broker');
  return {
    blocks: [
      text(
        'When the last broker has restarted, the controllers copy the metadata from ZooKeeper and take over. No leader can change during the copy. The copy begins only when every broker that has a replica is running in migration mode.',
      ),
      ...blocks,
      place('one controller, after the last broker'),
      ...check(passGate('migration-mode', 'All brokers have registered with the controllers.')),
    ],
    wayBack: [...returnControlToZooKeeper(), ...wayBack],
  };
}

/** The same steps as in the rehearsal, in src/runner/procedures/rollback.ts. */
const returnControlToZooKeeper = (): Block[] => [
  place('each controller'),
  ...check({
    meaning: 'ZooKeeper has all metadata changes.',
    command: 'read_metric ZkWriteBehindLag',
    output: '0',
  }),
  text(
    'From the next command until `/controller` is deleted, the cluster has no controller and cannot elect leaders. Prepare the following commands first.',
  ),
  place('each controller, all at once'),
  shell(stopKafka),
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

function checkCopy({ brokers }: StepContext): Instructions {
  const topic = 'kraft-migration-check';
  const canDelete = brokers['delete.topic.enable']?.toLowerCase() !== 'false';
  return {
    blocks: [
      text(
        'The controllers now manage the cluster, and write every change to ZooKeeper too (dual write). You can stay in this state until you trust the controllers.',
      ),
      place('one controller'),
      ...check(passGate('copied', 'The metadata was copied.')),
      text('Create a topic:'),
      shell(`${topicsTool} --create --if-not-exists --topic ${topic}`),
      ...check({
        meaning: 'The new topic has reached ZooKeeper.',
        command: `zk get /brokers/topics/${topic} | grep -c topic_id`,
        output: '1',
      }),
      ...(canDelete ? [text('Delete the topic:'), shell(`${topicsTool} --delete --topic ${topic}`)] : []),
    ],
    wayBack: [],
  };
}

function moveBrokersToKRaft(context: StepContext): Instructions {
  const { blocks, wayBack } = restart(context, 'broker');
  return {
    blocks: [
      text('The brokers keep their ids and their log directories. Do not format them.'),
      ...blocks,
      place('one controller, after the last broker'),
      ...check(passGate('kraft-brokers', 'No broker uses ZooKeeper.')),
    ],
    wayBack,
  };
}

function finalize(context: StepContext): Instructions {
  const file: Properties = Object.assign({}, ...Object.values(context.controllers));
  const diff = formatDiff(file, applyEdit(file, removeKeys(file, /^zookeeper\./)));
  return {
    blocks: [
      ...restart({ ...context, diff }, 'controller').blocks,
      place('one controller, after the last one'),
      ...check(passGate('finalized', 'The migration is finalized.')),
    ],
    wayBack: [text('There is none, because ZooKeeper no longer receives metadata changes.')],
  };
}

function shutDownZooKeeper(): Instructions {
  return {
    blocks: [
      text(
        'Kafka no longer needs ZooKeeper. Skip this step if another application or another Kafka cluster still uses it.',
      ),
      place('each ZooKeeper server'),
      shell('zookeeper-server-stop.sh'),
      place('one broker'),
      ...check(areReplicasInSync),
    ],
    wayBack: [text('Start ZooKeeper again if something else needs it. Kafka remains in KRaft mode.')],
  };
}
