/**
 * What people do by hand in production: checks before the upgrade, the feature upgrade, and the rollback of a
 * migration.
 */

import type { UpgradeRequest } from '../../../judge/formats/upgrade-json.ts';
import type { Step } from '../../../judge/verdicts/upgrade/steps.ts';
import { reachesVersion } from '../../../model/cluster/mode.ts';
import { commands, fillIn } from '../../../model/cluster/upgrade-commands.ts';
import { listUpgradeNotes } from './upgrade-notes.ts';

/** What the test cluster cannot show. */
export function writeProductionChecks(request: UpgradeRequest, steps: readonly Step[]) {
  const hasEligibleReplicas = steps.some(({ raised = {} }) => 'eligible.leader.replicas.version' in raised);
  const rows = [
    [
      'Every replica is in sync before you start, and again after each broker restart.',
      `${commands.listUnderReplicated.text} prints nothing.`,
    ],
    [
      'Every partition has more in-sync replicas than min.insync.replicas. A partition at its minimum refuses writes while one of its brokers restarts.',
      `Both ${commands.listAtMinIsr.text} and ${commands.listUnderMinIsr.text} print nothing.`,
    ],
  ];
  if (reachesVersion(request, '4.1') && request.configuration?.topics === undefined) {
    rows.push([
      'No topic has segment.bytes below 1048576. If a topic has a lower value, no broker starts with the new version.',
      `${commands.describeTopicSettings.text} | grep segment.bytes. Or rehearse with --topics, which checks all settings of your topics.`,
    ]);
  }
  if (reachesVersion(request, '4.0')) {
    rows.push(
      ['Every node has Java 17 or newer.', commands.showJava.text],
      [
        'No client is too old. Kafka 4 rejects Java clients older than 2.1.',
        'After a day of typical traffic, check that no broker has the MBean kafka.network:type=RequestMetrics,name=DeprecatedRequestsPerSec,* (since Kafka 3.7). If the MBean exists, its tags identify the client. Clients older than 2.4 appear as "unknown". To find their addresses in the request log, set kafka.request.logger to DEBUG.',
      ],
    );
  }
  // With a file of the user, this is either a required change or not necessary.
  const { file, preflight, preparations } = request.configuration ?? {};
  if (hasEligibleReplicas && !(file && (preflight ?? preparations))) {
    rows.push([
      'Before the feature upgrade, min.insync.replicas is set as a cluster-wide dynamic default. Otherwise Kafka takes the value from the controllers, where it defaults to 1.',
      `${commands.setMinIsr.text}, where N is the value from your broker configuration. N must be lower than the replication factor. After the feature upgrade, Kafka refuses to change this setting for a single broker.`,
    ]);
  }
  return {
    title: 'Check in production',
    heads: ['check', 'how'],
    rows: [...rows, ...listUpgradeNotes(request)],
  };
}

export function describeFeatureUpgrade({ what, raised = {} }: Step): string[] {
  const levels = Object.entries(raised).map(([name, to]) => `${name}=${to}`);
  if (what !== 'finalize' || levels.length === 0) return [];
  const command = fillIn(commands.upgradeFeatures, { 'NAME=LEVEL': levels.join(' --feature ') });
  return [`When you no longer need to be able to roll back, run the feature upgrade: ${command}`];
}

/** How to roll back a migration by hand. */
export function writeInstructions({ mode }: UpgradeRequest) {
  if (mode !== 'zk-to-kraft') return [];
  const rows = [
    [
      'migration-mode, copied, dual-write',
      'Wait until ZkWriteBehindLag is 0, and stop the controllers. The cluster has no controller now, so make the following changes in ZooKeeper immediately. Set /controller_epoch higher than the kraftControllerEpoch in /controller, unless it is already higher; otherwise partitions may be left without a leader (KAFKA-20488). Delete /controller, and then delete /migration. Restart every broker once, without the migration settings. Make sure that the controllers cannot start again, and erase their metadata directories before another migration.',
    ],
    [
      'kraft-brokers',
      'Restart every broker with its ZooKeeper configuration and the migration settings. Then follow the instructions in the row above, which restart every broker a second time.',
    ],
  ];
  const { readController, readControllerEpoch, setControllerEpoch, deleteController, deleteMigration } =
    commands;
  const steps = [
    `Use these commands in ZooKeeper: "${readController.text}" shows the kraftControllerEpoch.`,
    `"${readControllerEpoch.text}" shows the epoch in ZooKeeper.`,
    `If the epoch in ZooKeeper is not higher than the kraftControllerEpoch, run "${setControllerEpoch.text}", where N is higher than the kraftControllerEpoch.`,
    `Then run "${deleteController.text}" and "${deleteMigration.text}".`,
    'If zookeeper.connect ends with a path, such as /kafka, append that path to HOST:2181. With zookeeper.set.acl=true, the shell needs the login of the brokers. Try the first two commands before you stop the controllers.',
  ];
  const heads = ['after phase', 'instructions'];
  return [{ title: 'How to roll back', heads, rows, notes: [steps.join(' ')] }];
}
