/** The changes of configuration that a migration needs in each phase. */

import type { Table } from '../../../base/text/table.ts';
import type { UpgradeRequest } from '../../../judge/results/upgrade/request.ts';
import { keysRemovedInKRaft, topicDefaultKeys } from '../../../model/cluster/settings.ts';

const authorizer = 'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer';

export function writeProcedure({ mode, from, configuration }: UpgradeRequest): Table[] {
  if (mode !== 'zk-to-kraft') return [];
  const own = configuration?.controllerSettings ?? [];
  const rows = [
    [
      'controllers',
      `Format each controller with Kafka ${from} and the id of the existing cluster. Set process.roles=controller, a node.id that no broker has, listeners, controller.listener.names, controller.quorum.voters and zookeeper.metadata.migration.enable=true. Copy inter.broker.listener.name or security.inter.broker.protocol, the protocol and login of that listener, and the zookeeper.* settings from the brokers. With ACLs, set ${authorizer}, and add the users of all nodes to super.users.`,
    ],
    [
      'controllers',
      `Before the controllers start, copy the brokers' ${topicDefaultKeys.join(', ')} to them. Otherwise, new topics get one partition and one replica (KAFKA-19655). Also copy the settings for leader elections, topic deletion, policies and authorization.${own.length === 0 ? '' : ` From your file: ${own.join(', ')}.`}`,
    ],
    [
      'controllers, migration-mode',
      'If the controller listener uses SASL, set sasl.mechanism.controller.protocol, which is GSSAPI by default, and the JAAS configuration of that listener on all controllers and brokers. If it uses TLS, they all need a key store and a trust store for it.',
    ],
    [
      'migration-mode',
      'Restart each broker with zookeeper.metadata.migration.enable=true, controller.quorum.voters and controller.listener.names. Add the controller listener to listener.security.protocol.map.',
    ],
    [
      'copied, dual-write',
      'Wait until ZkMigrationState is 1 on the active controller. The copy begins only when every broker that has a replica is running, so first reassign the replicas of retired brokers.',
    ],
    [
      'kraft-brokers',
      `Restart each broker with process.roles=broker, and with its id in node.id instead of broker.id. Remove ${keysRemovedInKRaft.join(', ')} and the zookeeper.* settings. With ACLs, set ${authorizer}.`,
    ],
    [
      'finalized',
      'Restart each controller without the zookeeper.* settings. When ZkMigrationState is 3, shut down ZooKeeper.',
    ],
  ];
  const notes = ['Restart one node at a time, and wait until all replicas are in sync before you continue.'];
  return [{ title: 'How to migrate', heads: ['phase', 'instructions'], rows, notes }];
}
