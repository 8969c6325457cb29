/** The instructions for the migration from ZooKeeper to KRaft. */

import { applyEdit, type Properties } from '../model/edit.ts';
import { check, type Instructions, place, shell, text } from './blocks.ts';
import { areReplicasInSync, passGate, topicsTool } from './commands.ts';
import { formatDiff, removeKeys } from './properties.ts';
import { type NodeKind, restartNodes } from './restart.ts';
import { returnToZooKeeper } from './return-to-zookeeper.ts';
import { moveMetadataAside, startControllers } from './start-controllers.ts';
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

function enterMigrationMode(context: StepContext): Instructions {
  const { blocks, wayBack } = restart(context, 'broker');
  return {
    blocks: [
      text(
        'When the last broker has restarted, the controllers copy the metadata from ZooKeeper and take over. The copy begins only when every broker that has a replica is running in migration mode. If a broker fails during the copy, its partitions stay offline until the copy ends.',
      ),
      ...blocks,
      text(
        'On a controller, `read_metric MigratingZkBrokerCount` grows by one with each broker. If it does not, the broker cannot log in to the controllers. Fix that before you restart the next broker.',
      ),
      place('one controller, after the last broker'),
      ...check(passGate('migration-mode', 'All brokers have registered with the controllers.')),
    ],
    wayBack: [
      ...returnToZooKeeper(),
      ...wayBack,
      text(
        'If replicas stay out of sync, search the logs of the other brokers for "A metric named". Such a broker can no longer change an ISR, so restart it next.',
      ),
      place('each controller'),
      ...moveMetadataAside(),
    ],
  };
}

function checkCopy({ brokers }: StepContext): Instructions {
  // The option is a regular expression, except with --create.
  const onlyTopic = '--topic "\\Q$CHECK_TOPIC\\E"';
  const receipt = '"$CHECK_TOPIC.created"';
  const deleteTopic = [
    text('Delete the topic. The command does nothing unless you have created the topic above:'),
    shell(`[ -e ${receipt} ] &&`, `  ${topicsTool} --delete ${onlyTopic} &&`, `  rm ${receipt}`),
  ];
  const canDelete = brokers['delete.topic.enable']?.toLowerCase() !== 'false';
  return {
    blocks: [
      text(
        'The controllers now manage the cluster, and write every change to ZooKeeper too (dual write). You can stay in this state until you trust the controllers.',
      ),
      place('one controller'),
      ...check(passGate('copied', 'The metadata was copied.'), {
        meaning: 'A KRaft controller has taken over.',
        command: `zk get /controller | grep -c '"kraftControllerEpoch":[0-9]'`,
        output: '1',
      }),
      text('Create a topic:'),
      shell(`${topicsTool} --create \\`, `  --topic "$CHECK_TOPIC" $CHECK_TOPIC_OPTIONS && touch ${receipt}`),
      text(
        'If Kafka rejects the topic, for example because it violates your topic policy or already exists, the migration has not failed. Change `CHECK_TOPIC` or `CHECK_TOPIC_OPTIONS`, and repeat the command.',
      ),
      ...check(
        {
          meaning: 'The new topic has reached ZooKeeper.',
          command: 'zk get "/brokers/topics/$CHECK_TOPIC" | grep -c topic_id',
          output: '1',
        },
        {
          meaning: 'It has reached the brokers.',
          command: `${topicsTool} --describe ${onlyTopic} | grep -c 'Partition: 0.*Leader: [0-9]'`,
          output: '1',
        },
      ),
      text(
        'If the creation timed out, or if the topic was created but has no leader after a minute, the controllers and the brokers cannot reach each other. Only then, follow the way back at once.',
      ),
      ...(canDelete ? deleteTopic : []),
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
      shell('stop_zookeeper'),
      place('one broker'),
      ...check(areReplicasInSync),
    ],
    wayBack: [text('Start ZooKeeper again if something else needs it. Kafka remains in KRaft mode.')],
  };
}
