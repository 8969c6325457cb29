/** The reasons for a no-go that a dry run already knows. */

import { describeReplication, needsAllReplicas } from '../../model/cluster/min-isr.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { describeTopic } from '../../runner/experiment/topic.ts';
import { listWorseExperiments } from './checks/judgement.ts';
import { listBlockers } from './checks/preflight.ts';
import type { Preflight, UpgradeRequest } from './model/upgrade-json.ts';

/** @param settings all that the test cluster would get */
export function listKnownObjections(
  { beforeAfter }: UpgradeRequest,
  preflight: Preflight | undefined,
  { topic, forcesOutage }: Experiment,
  settings: Settings,
): string[] {
  // Without the user's topics, the test topic has the defaults of the user's brokers.
  const { replicationFactor, config } = describeTopic(topic, settings);
  const minIsr = Number({ ...settings.broker, ...config }['min.insync.replicas']);
  const replication = { replicationFactor, minIsr };
  return [
    listBlockers(preflight).length > 0 && 'your files have blocking findings',
    !forcesOutage &&
      needsAllReplicas(replication) &&
      `a topic with your brokers' defaults cannot be written while a broker restarts (${describeReplication(replication)}); if your topics override these defaults, add --topics`,
    ...listWorseExperiments(beforeAfter),
  ].filter((objection) => objection !== false);
}
