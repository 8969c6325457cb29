/** What people do by hand in production: checks before the upgrade, the feature upgrade, and the rollback of a migration. */
import { compareVersions } from '../../../cluster/mode.ts';
import { commands, fillIn } from '../../../upgrade/commands.ts';
import type { UpgradeRequest } from '../../../upgrade/report/request.ts';
import type { Step } from '../../../upgrade/report/steps.ts';

/** What the test cluster cannot show. */
export function writeProductionChecks({ from, to, configuration }: UpgradeRequest, steps: readonly Step[]) {
  const reaches = (version: string) =>
    compareVersions(from, version) < 0 && compareVersions(to, version) >= 0;
  const hasEligibleReplicas = steps.some(({ detail }) => /eligible\.leader\.replicas/.test(detail));
  const rows = [
    [
      'Before the start, and after the restart of each broker: every replica is in sync.',
      `${commands.listUnderReplicated.text} prints nothing.`,
    ],
    [
      'Every partition has more in-sync replicas than min.insync.replicas. A partition at its minimum refuses writes while one of its brokers restarts.',
      `${commands.listAtMinIsr.text} prints nothing, and ${commands.listUnderMinIsr.text} neither.`,
    ],
  ];
  if (reaches('4.1') && configuration?.topics === undefined) {
    rows.push([
      'No topic has segment.bytes below 1048576. Otherwise no broker starts with the new version.',
      `${commands.describeTopicSettings.text} | grep segment.bytes. Or rehearse with --topics, which checks all settings of your topics.`,
    ]);
  }
  if (reaches('4.0')) {
    rows.push(
      ['Every node has Java 17 or newer.', commands.showJava.text],
      [
        'No client is too old. Kafka 4 refuses Java clients before 2.1.',
        'After a typical day, no broker has an MBean kafka.network:type=RequestMetrics,name=DeprecatedRequestsPerSec,* (since Kafka 3.7). Its tags name the client. Clients before 2.4 are "unknown" there: with kafka.request.logger at DEBUG, the request log has their addresses.',
      ],
    );
  }
  if (hasEligibleReplicas) {
    rows.push([
      'min.insync.replicas is set for all brokers, before the feature upgrade. Otherwise Kafka sets it to the value of the controllers, whose default is 1.',
      `${commands.setMinIsr.text}, where N is the value in the configuration of your brokers, and lower than the number of replicas`,
    ]);
  }
  return { title: 'Check in production', heads: ['check', 'how'], rows };
}

/** The levels, as the step recorded them: "metadata.version from 21 to 30, group.version from 0 to 1". */
export function describeFeatureUpgrade({ what, detail }: Step): string[] {
  const levels = [...detail.matchAll(/([\w.]+) from \d+ to (\d+)/g)].map(([, name, to]) => `${name}=${to}`);
  if (what !== 'finalize' || levels.length === 0) return [];
  const command = fillIn(commands.upgradeFeatures, { 'NAME=LEVEL': levels.join(' --feature ') });
  return [`The feature upgrade, when you no longer need the rollback: ${command}`];
}

/** How to roll back a migration by hand. */
export function writeInstructions({ mode }: UpgradeRequest) {
  if (mode !== 'zk-to-kraft') return [];
  const rows = [
    [
      'migration-mode, copied, dual-write',
      'Wait until ZkWriteBehindLag is 0, and stop the controllers. The cluster has no controller now, so do the next steps in ZooKeeper at once: set /controller_epoch above the kraftControllerEpoch in /controller unless it is higher already (otherwise partitions may stay without leader, KAFKA-20488), delete /controller, then delete /migration. Restart every broker once, without the migration settings.',
    ],
    [
      'kraft-brokers',
      'Restart every broker with its ZooKeeper configuration and the migration settings. Then continue as after the phases above, which restarts every broker again.',
    ],
  ];
  const { readController, readControllerEpoch, setControllerEpoch, deleteController, deleteMigration } =
    commands;
  const steps = [
    `The steps in ZooKeeper: "${readController.text}" shows the kraftControllerEpoch.`,
    `"${readControllerEpoch.text}" shows the epoch in ZooKeeper.`,
    `If it is not higher, "${setControllerEpoch.text}" with a higher N.`,
    `Then "${deleteController.text}" and "${deleteMigration.text}".`,
  ];
  const heads = ['after phase', 'instructions'];
  return [{ title: 'How to roll back', heads, rows, notes: [steps.join(' ')] }];
}
