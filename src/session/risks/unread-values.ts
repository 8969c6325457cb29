/** The parts of a team's files that kafka-chaos did not read or cannot interpret. Each can hide a risk. */

import type { Gap } from '../../base/gap.ts';
import type { Assessment } from '../../judge/formats/risks.ts';
import { isOfProducerAcks, otherClientsReason } from '../../kafka/access/client-settings.ts';
import { findOrigin } from '../../kafka/setup/origin.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import { brokerRiskForms, explainWrongValue, findForm } from '../../model/cluster/setting-forms.ts';
import { listAddedRisks } from '../installed.ts';
import { formatSome, type RealSetup } from './rule.ts';

type Values = Readonly<Record<string, string>>;

export const placeholderReason = 'its value is a placeholder';

/** @param added the settings of brokers and controllers that only the project file has */
export const listUnreadValues = (
  setup: RealSetup,
  files: SetupFiles,
  added: Values,
  addedToZooKeeper: Values = {},
): Assessment['notChecked'] =>
  [
    ...ofBrokers(files, added),
    ...ofZooKeeper(files, addedToZooKeeper),
    ...ofProject(added),
    ...ofClients(setup, files),
    ...listAddedRisks().flatMap((each) => each.listUnread(setup)),
  ]
    .filter((gap) => gap !== false)
    .map((gap) => ({ ...gap, isUnreadValue: true }));

function ofBrokers({ brokerConfig }: SetupFiles, added: Values): Gap[] {
  const { path, unread, unresolved = [], differing = [] } = brokerConfig ?? {};
  const isRead = (key: string): boolean => findForm(brokerRiskForms, key) !== undefined && !(key in added);
  return [
    ...(unread ? [unread] : []),
    ...unresolved
      .filter(({ key }) => isRead(key))
      .map(({ key, place }) => ({
        subject: `${key} (${path}${place ? `, ${place}` : ''})`,
        reason: placeholderReason,
      })),
    ...differing.filter(isRead).map((key) => ({
      subject: `${key} of some brokers`,
      reason: `the brokers in ${path} have different values`,
    })),
  ];
}

const ofZooKeeper = ({ brokerConfig }: SetupFiles, added: Values): Gap[] =>
  Object.entries(brokerConfig?.cluster?.zookeeperTimeouts ?? {})
    .filter(([key]) => !(key in added))
    .map(([key, value]) => ({
      subject: `${key} in spec.zookeeper.config`,
      reason: `the test cluster and the outage estimates use the default (add zookeeper:${key}=${value} to "set" in the project file)`,
    }));

const ofProject = (added: Values): Gap[] =>
  Object.entries(added).flatMap(([key, value]) => {
    const reason = explainWrongValue(brokerRiskForms, key, value);
    return reason === undefined ? [] : { subject: 'a value under "set" in the project file', reason };
  });

function ofClients({ clients = [] }: RealSetup, files: SetupFiles): (Gap | false)[] {
  // Without any setting to copy, `init` writes no client file.
  const origin = clients.length === 0 ? files.origin : findOrigin(clients[0]!.path);
  const otherProducers = clients.flatMap(({ otherClients }) => otherClients).filter(isOfProducerAcks);
  return [
    otherProducers.length > 0 && {
      subject: `the acks of ${formatSome(otherProducers)}`,
      reason: otherClientsReason,
    },
    ...clients.flatMap(({ unread }) => unread),
    ...(origin?.unreadOfClients ?? []),
  ];
}
