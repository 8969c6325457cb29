/** During an upgrade with ZooKeeper, old and new brokers must speak the same protocol. */

import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { compareVersions, getRelease } from '../../../model/cluster/mode.ts';
import { applyEdit, type Edit, type Properties } from '../model/edit.ts';
import { findProtocol, findStage, isNewerProtocol, protocolKey } from '../model/stages.ts';
import type { SetupProblem, Upgrade } from './finding.ts';

/** @param edit what changes in the brokers' file together with the version `to` */
export function checkProtocolVersion(
  { brokerConfig }: SetupFiles,
  upgrade: Upgrade,
  edit: Edit,
): SetupProblem[] {
  const { from, to } = upgrade;
  const settings = brokerConfig?.settings ?? {};
  const [old, today] = [getRelease(from), findProtocol(settings, from)];
  // Kafka 4 ignores the setting.
  if (compareVersions(from, '4.0') < 0 && isNewerProtocol(today, old)) {
    const until = getRelease(to) === old ? '' : ', and raise it only when all brokers run the new version';
    return [
      {
        severity: 'blocking',
        problem: `no broker starts with Kafka ${from}, which does not know ${protocolKey}=${today}`,
        remedy: `set it to ${old}, or to the older value that your brokers use today${until}`,
        edit: { [protocolKey]: old },
        step: 'preparation',
      },
    ];
  }
  const stage = findStage(upgrade, 'zookeeper-upgrade');
  if (stage === undefined) return [];
  const restarted = applyEdit(settings, stage.to === to ? edit : {});
  // Strimzi's operator sets the protocol version by itself.
  if (!restarted[protocolKey] && (!brokerConfig || brokerConfig.cluster)) return [];
  const next = findProtocol(restarted, stage.to);
  const kept = settings[protocolKey] || old;
  if (isNewerProtocol(today, next)) {
    const problem = `your change lowers ${protocolKey} from ${today} to ${next}, which Kafka does not support`;
    return [{ severity: 'blocking', problem, remedy: `keep ${protocolKey}=${kept}` }];
  }
  if (!isNewerProtocol(next, old)) return [];
  const cause = restarted[protocolKey] ? `with ${protocolKey}=${next}` : `without ${protocolKey}`;
  return [
    {
      names: [protocolKey],
      // No later step can give the brokers a protocol that the new version does not know either.
      severity: isNewerProtocol(next, getRelease(stage.to)) ? 'blocking' : 'required',
      problem: `${cause}, the first upgraded broker uses the protocol ${next} at once, which Kafka ${from} does not know, and Kafka supports no rollback after that`,
      remedy: `set ${protocolKey}=${kept} until all brokers run Kafka ${stage.to}`,
      edit: { [protocolKey]: kept },
      step: settings[protocolKey] ? 'new-version' : 'preparation',
    },
  ];
}

/** The brokers' settings at the start of the migration. */
export const withBridgeProtocol = (settings: Properties, { via }: Upgrade): Properties =>
  via === undefined ? settings : { ...settings, [protocolKey]: getRelease(via) };
