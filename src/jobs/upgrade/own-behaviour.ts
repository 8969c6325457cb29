/** What the user's file says about the behaviour of the cluster after an upgrade. */

import { maskSetting } from '../../base/secrets/mask-settings.ts';
import { sessionKeys } from '../../model/cluster/session.ts';
import type { Properties } from './model/edit.ts';
import type { OwnBehaviour } from './model/upgrade-json.ts';
import { enablesEligibleReplicas, splitList, type Upgrade } from './preflight/finding.ts';
import { successors } from './preflight/upgrade-notes.ts';

type Retirement = readonly [keys: RegExp, instead: string];

/** From Kafka's page "Differences Between KRaft mode and ZooKeeper mode". The first match counts. */
const retiredByKRaft: readonly Retirement[] = [
  [
    /^zookeeper\.session\.timeout\.ms$/,
    `use ${sessionKeys.kraft} on the controllers and ${sessionKeys.heartbeat} on the brokers`,
  ],
  [/^zookeeper\.(?!connect$|metadata\.migration\.)/, 'the brokers no longer connect to ZooKeeper'],
  [/^leader\.imbalance\.per\.broker\.percentage$/, 'KRaft restores preferred leaders at any imbalance'],
  [
    /^controlled\.shutdown\.(max\.retries|retry\.backoff\.ms)$/,
    'the controllers manage a controlled shutdown',
  ],
  [/^password\.encoder\./, 'KRaft stores dynamic passwords unencrypted in the metadata log'],
  [/^control\.plane\.listener\.name$/, 'use controller.listener.names'],
  [/^(reserved\.broker\.max\.id|broker\.id\.generation\.enable)$/, 'each node needs its own node.id'],
  [/^inter\.broker\.protocol\.version$/, 'use the feature metadata.version'],
];

/** The feature upgrade enables eligible leader replicas (KIP-966). */
const retiredByFeatures: Retirement = [
  /^min\.insync\.replicas$/,
  'after the feature upgrade, the cluster-wide dynamic default applies',
];

/** @param isRemoved whether the old version documents a setting, and the new version does not */
export function describeOwnBehaviour(
  written: Properties,
  upgrade: Upgrade,
  isRemoved: (key: string) => boolean,
): OwnBehaviour {
  const isMigration = upgrade.mode === 'zk-to-kraft';
  const rules = [
    ...(isMigration ? retiredByKRaft : []),
    ...(enablesEligibleReplicas(upgrade) ? [retiredByFeatures] : []),
  ];
  const retired = Object.keys(written).flatMap((key): OwnBehaviour['retired'] => {
    const rule = rules.find(([keys]) => keys.test(key));
    if (rule !== undefined) return [{ key, instead: rule[1] }];
    // The runbook replaces the address of ZooKeeper, and KRaft nodes have never read these settings.
    if (!isRemoved(key) || key.startsWith('zookeeper.')) return [];
    if (retiredByKRaft.some(([keys]) => keys.test(key)) && upgrade.mode !== 'zk') return [];
    const newKeys = successors[key];
    return [
      { key, instead: newKeys ? `use ${newKeys.join(' and ')}` : `Kafka ${upgrade.to} has removed it` },
    ];
  });
  const timeouts = Object.values(sessionKeys).flatMap((key) =>
    written[key] === undefined ? [] : [[key, maskSetting(key, written[key])]],
  );
  return {
    timeouts: Object.fromEntries(timeouts),
    retired,
    logDirectories: Math.max(1, splitList(written['log.dirs'] ?? written['log.dir']).length),
  };
}
