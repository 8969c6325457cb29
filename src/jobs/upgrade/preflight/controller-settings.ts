/** Finds the settings of the brokers that the controllers decide in KRaft mode. */

import { listControllerSettings } from '../../../kafka/setup/broker-config.ts';
import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { reachesVersion } from '../../../model/cluster/mode.ts';
import type { SetupProblem, Upgrade } from './finding.ts';

export function checkControllerSettings(files: SetupFiles, upgrade: Upgrade): SetupProblem[] {
  // Strimzi gives its controllers the same settings.
  if (files.brokerConfig?.cluster !== undefined) return [];
  if (upgrade.mode === 'zk-to-kraft') return copyToControllers(files);
  return upgrade.mode === 'kraft' && reachesVersion(upgrade, '4.1') ? keepMinIsr(files) : [];
}

function copyToControllers({ brokerConfig, provider }: SetupFiles): SetupProblem[] {
  const settings = listControllerSettings(brokerConfig?.settings ?? {});
  if (settings.length === 0 || provider !== undefined) return [];
  return [
    {
      severity: 'required',
      problem: "the new controllers decide on new topics and leaders, and do not use the brokers' settings",
      remedy: `set ${settings.join(', ')} on the controllers`,
      step: 'controllers',
    },
  ];
}

/**
 * The features of Kafka 4.1 set it for all brokers, to the value of the controllers (KIP-966). That precedes
 * the brokers' own files.
 */
function keepMinIsr({ brokerConfig, topics }: SetupFiles): SetupProblem[] {
  const { 'min.insync.replicas': minIsr = '1', 'default.replication.factor': replicas = Infinity } =
    brokerConfig?.settings ?? {};
  // Without the user's topics, the test topic has these defaults, and too few replicas are a no-go.
  const isAtRisk = Number(minIsr) > 1 && (topics !== undefined || Number(minIsr) < Number(replicas));
  if (!isAtRisk) return [];
  return [
    {
      severity: 'required',
      problem:
        "the feature upgrade replaces the brokers' min.insync.replicas with that of the controllers, which is 1 by default",
      remedy: `set min.insync.replicas=${minIsr} as a cluster-wide dynamic default`,
      step: 'features',
    },
  ];
}
