/** During an upgrade with ZooKeeper, old and new brokers must speak the same protocol. */

import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { getRelease } from '../../../model/cluster/mode.ts';
import type { Properties } from '../model/edit.ts';
import { findStage, protocolKey } from '../model/stages.ts';
import type { SetupProblem, Upgrade } from './finding.ts';

export function checkProtocolVersion({ brokerConfig }: SetupFiles, upgrade: Upgrade): SetupProblem[] {
  const stage = findStage(upgrade, 'zookeeper-upgrade');
  // Strimzi's operator sets the protocol version by itself.
  if (!stage || !brokerConfig || brokerConfig.cluster || brokerConfig.settings[protocolKey]) return [];
  const [old, next] = [getRelease(stage.from), getRelease(stage.to)];
  if (old === next) return [];
  return [
    {
      names: [protocolKey],
      severity: 'required',
      problem: `without ${protocolKey}, the first upgraded broker uses the protocol ${next} at once, and Kafka supports no rollback after that`,
      remedy: `set ${protocolKey}=${old} until all brokers run Kafka ${stage.to}`,
      edit: { [protocolKey]: old },
      step: 'preparation',
    },
  ];
}

/** The brokers' settings at the start of the migration. */
export const withBridgeProtocol = (settings: Properties, { via }: Upgrade): Properties =>
  via === undefined ? settings : { ...settings, [protocolKey]: getRelease(via) };
