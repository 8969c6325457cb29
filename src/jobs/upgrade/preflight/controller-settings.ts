import { listControllerSettings } from '../../../kafka/setup/broker-config.ts';
import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { addHiddenSettings, findRealState } from '../../../kafka/setup/real-state.ts';
import { findInterBrokerListener } from '../../../model/cluster/listeners.ts';
import { reachesVersion } from '../../../model/cluster/mode.ts';
import { chooseControllerSuperUsers, needsControllerPrincipals } from '../runbook/super-users.ts';
import { enablesEligibleReplicas, type SetupProblem, type Upgrade } from './finding.ts';

/** Finds what the controllers need from the brokers' configuration. */
export function checkControllerSettings(files: SetupFiles, upgrade: Upgrade): SetupProblem[] {
  // Strimzi gives its controllers the same settings.
  if (files.brokerConfig?.cluster !== undefined) return [];
  if (upgrade.mode === 'zk-to-kraft')
    return files.provider === undefined ? [...copyToControllers(files), ...giveControllersAccess(files)] : [];
  return enablesEligibleReplicas(upgrade) ? keepMinIsr(files, upgrade) : [];
}

function copyToControllers(files: SetupFiles): SetupProblem[] {
  const brokers = addHiddenSettings(files);
  const settings = listControllerSettings({ ...brokers, ...chooseControllerSuperUsers(brokers) });
  if (settings.length === 0) return [];
  return [
    {
      names: ['controller-settings'],
      severity: 'required',
      problem: "the new controllers decide on new topics and leaders, and do not use the brokers' settings",
      remedy: `set ${settings.join(', ')} on the controllers`,
      step: 'controllers',
    },
  ];
}

/** Certificates and keytabs take time to get, so the approver has to know. */
function giveControllersAccess(files: SetupFiles): SetupProblem[] {
  const { settings } = findRealState(files);
  const { protocol } = findInterBrokerListener(settings);
  const isOn = (key: string): boolean => settings[key]?.toLowerCase() === 'true';
  const needs = [
    protocol.endsWith('SSL') && 'a certificate that the brokers trust',
    needsControllerPrincipals(settings) && "an entry in the brokers' super.users",
    protocol.startsWith('SASL') && "the brokers' inter-broker login",
    (isOn('zookeeper.set.acl') || isOn('zookeeper.ssl.client.enable')) &&
      "the brokers' identity in ZooKeeper",
    Boolean(settings['authorizer.class.name']) && 'a listener on which all nodes log in as a super user',
  ].filter((each) => each !== false);
  if (needs.length === 0) return [];
  return [
    {
      names: ['controller-access'],
      severity: 'required',
      problem: 'your cluster is secured, and the migration hangs if the new controllers cannot connect',
      remedy: `give the controllers ${new Intl.ListFormat('en').format(needs)}`,
      step: 'controllers',
    },
  ];
}

/**
 * The features of Kafka 4.1 set it for all brokers, to the value of the controllers (KIP-966). That precedes
 * the brokers' own files, and deletes the dynamic values of single brokers.
 */
function keepMinIsr({ brokerConfig, topics }: SetupFiles, upgrade: Upgrade): SetupProblem[] {
  const { 'min.insync.replicas': minIsr = '1', 'default.replication.factor': replicas = Infinity } =
    brokerConfig?.settings ?? {};
  // Without the user's topics, the test topic has these defaults, and too few replicas are a no-go.
  const isAtRisk = Number(minIsr) > 1 && (topics !== undefined || Number(minIsr) < Number(replicas));
  const scope = brokerConfig?.dynamic?.['min.insync.replicas'];
  // A combined node has one file for both roles.
  const isKept = scope === 'cluster' || (scope === undefined && upgrade.mode !== 'kraft');
  if (!isAtRisk || isKept) return [];
  return [
    {
      names: ['min.insync.replicas'],
      severity: 'required',
      problem:
        "the feature upgrade replaces the brokers' min.insync.replicas with that of the controllers, which is 1 by default",
      remedy: `set min.insync.replicas=${minIsr} as a cluster-wide dynamic default`,
      // Otherwise, the team may finalize its last upgrade before the runbook begins.
      ...(reachesVersion(upgrade, '4.1') && { step: 'features' }),
    },
  ];
}
