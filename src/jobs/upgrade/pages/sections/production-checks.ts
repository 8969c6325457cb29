/** What the test cluster cannot show, so that people have to check it in production. */

import { reachesVersion } from '../../../../model/cluster/mode.ts';
import type { Step } from '../../checks/steps.ts';
import { commands } from '../../model/commands.ts';
import type { UpgradeRequest } from '../../model/upgrade-json.ts';
import { listUpgradeNotes } from './upgrade-notes.ts';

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
