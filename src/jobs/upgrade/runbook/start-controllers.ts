/** The first step of a migration. */

import { findInterBrokerListener } from '../../../model/cluster/listeners.ts';
import type { Properties } from '../model/edit.ts';
import { type Block, type Check, check, type Instructions, place, shell, text } from './blocks.ts';
import {
  canUseZooKeeper,
  hasNoPlaceholders,
  isRunningVersion,
  listBrokers,
  passGate,
  requireValue,
  startKafka,
  stopKafka,
} from './commands.ts';
import { formatGroups, metadataLog } from './controller-file.ts';
import { type ControllerListener, newPassword } from './controller-listener.ts';
import type { StepContext } from './step-context.ts';

const hasOwnDirectory: Check = {
  meaning: 'METADATA_DIR is not the log directory of another node.',
  command: 'ls "$METADATA_DIR" 2> /dev/null | grep -cx meta.properties',
  output: '0',
};

export function startControllers({ step, brokers, controllers, listener }: StepContext): Instructions {
  const lines = formatGroups(controllers);
  const canReachBrokers = {
    meaning: 'This machine reaches every broker.',
    command: `${listBrokers} | grep -c ' -> ('`,
    output: '$BROKER_COUNT',
  };
  return {
    blocks: [
      text('The controllers form a static quorum, as in the rehearsal.'),
      ...describeLogins(brokers, listener).map(text),
      place('each controller'),
      text("Save this file as `$CONFIG`, so that only Kafka's user can read it:"),
      { kind: 'code', language: 'properties', lines },
      ...check(...hasNoPlaceholders(lines), hasOwnDirectory, canReachBrokers, canUseZooKeeper),
      text('Format its directory with the id of your existing cluster, and start the controller:'),
      shell(
        'CLUSTER_ID=$(kafka-cluster.sh cluster-id --bootstrap-server "$BOOTSTRAP" --config "$ADMIN_CONFIG" |',
        "  sed -n 's/^Cluster ID: //p')",
        // An id can begin with a dash.
        `kafka-storage.sh format --cluster-id=${requireValue('CLUSTER_ID')} --config "$CONFIG" &&`,
        `  ${startKafka(step.stage.to)}`,
      ),
      ...check(isRunningVersion(step.stage.to)),
      place('each controller, when all of them are running'),
      ...check(passGate('controllers', 'The quorum is waiting for the brokers.')),
    ],
    wayBack: [
      place('each controller'),
      text('Disable its automatic restart, and stop it:'),
      shell(stopKafka('controller')),
      ...moveMetadataAside(),
    ],
  };
}

/** With their old log, the controllers of another attempt would believe that they have copied everything. */
export const moveMetadataAside = (): Block[] => [
  text('Move its metadata aside, because another attempt must start with empty controllers:'),
  shell(
    'require_stopped &&',
    `  { grep -qx "node.id=$NODE_ID" "${metadataLog}/meta.properties" ||`,
    '    refuse "Nothing was moved: $METADATA_DIR does not have the metadata of node $NODE_ID."; } &&',
    `  mv "${metadataLog}" "$METADATA_DIR/rolled-back-$(date +%Y%m%d-%H%M%S)"`,
  ),
];

/** What the controllers need besides their file. */
function describeLogins(brokers: Properties, { user, name, keyStore }: ControllerListener): string[] {
  const { protocol } = findInterBrokerListener(brokers);
  const hasTls = protocol.endsWith('SSL');
  const exposure =
    hasTls || keyStore
      ? 'The connection is encrypted.'
      : 'Like your inter-broker listener, the connection is not encrypted.';
  return [
    protocol.startsWith('SASL') &&
      'The controllers log in to the brokers as a broker does. If that needs a JAAS file, a keytab or a plug-in, install it on the controllers too.',
    keyStore !== undefined &&
      `The listener ${name} needs TLS, because its login sends a password, which your brokers' login does not. Give each controller a key store with a certificate for its host name, and put a trust store for these certificates on all controllers and brokers.`,
    hasTls &&
      keyStore === undefined &&
      'Each controller needs its own key store, with a certificate for its host name that the brokers trust. In the file below, change the path and the passwords of the key store accordingly.',
    brokers['zookeeper.set.acl']?.toLowerCase() === 'true' &&
      'In ZooKeeper, the controllers need the same identity as the brokers: the same JAAS login, or a certificate with the same distinguished name.',
    user !== undefined &&
      `All nodes log in to the controllers with SASL/PLAIN, as the new user \`${user}\`. Replace \`${newPassword}\` with the same password on all controllers and brokers. ${exposure} To use mutual TLS or Kerberos instead, add your own controller listener to the file of \`--broker-config\`, and rehearse again.`,
    user === undefined &&
      Boolean(brokers['authorizer.class.name']) &&
      `On the controllers, \`super.users\` must include the users with which all nodes log in to the listener ${name}.`,
  ].filter((sentence) => sentence !== false);
}
