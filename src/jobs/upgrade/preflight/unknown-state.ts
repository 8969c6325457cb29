import type { Gap } from '../../../base/gap.ts';
import { listMechanisms } from '../../../kafka/setup/broker-security.ts';
import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { findRealNodes } from '../../../kafka/setup/real-nodes.ts';
import { findManager, findRealState, type RealState } from '../../../kafka/setup/real-state.ts';
import { compareVersions, getRelease, reachesVersion } from '../../../model/cluster/mode.ts';
import type { TeamClient } from '../../../model/cluster/team-client.ts';
import { commands, formatWithLogin } from '../model/commands.ts';
import { protocolKey } from '../model/stages.ts';
import { raisesMetadataVersion, type Upgrade } from './finding.ts';
import { checkOperatorVersion } from './operator-version.ts';

/** The state of the user's cluster that can stop an upgrade, but that could not be read or rehearsed. */
export function listUnknownState(
  files: SetupFiles & { clients?: readonly TeamClient[] },
  upgrade: Upgrade,
): Gap[] {
  if ((files.brokerConfig ?? files.topics) === undefined) return [];
  const state = findRealState(files);
  const { mode, version, security = '' } = findRealNodes(files);
  const hasScram = [security, ...listMechanisms(state.settings)].some((login) => login.includes('SCRAM'));
  const gaps: (Gap | false)[] = [
    files.brokerConfig?.cluster !== undefined &&
      state.operator === undefined && {
        subject: 'whether Strimzi is ready',
        reason: 'your Kafka resource has no status; pass the output of kubectl get',
      },
    ...checkOperatorVersion(files, upgrade).notChecked,
    (mode ?? files.brokerConfig?.cluster ?? files.origin) === undefined &&
      upgrade.mode.startsWith('kraft') &&
      compareVersions(upgrade.from, '4.0') < 0 && {
        subject: 'whether your brokers use KRaft',
        reason: 'your files do not show the mode; if the brokers use ZooKeeper, rehearse with --mode zk',
        needs: 'cluster-copy',
      },
    upgrade.mode === 'kraft' &&
      files.brokerConfig !== undefined &&
      findManager(files) === undefined && {
        subject: "your controllers' configuration",
        reason: "the rehearsal derives it from the brokers' file",
      },
    files.origin !== undefined &&
      state.reassignedTopics === undefined && {
        subject: 'reassignments in progress',
        reason: 'run "init --refresh" with a login that has the Describe permission on the cluster',
      },
    ...(upgrade.mode === 'zk-to-kraft' ? listMigrationGaps(state, version, upgrade) : []),
    ...(mode !== 'zk' && raisesMetadataVersion(upgrade) ? listFeatureGaps(state, upgrade) : []),
    hasScram &&
      !files.clients?.some(({ library, version }) => library === 'librdkafka' && version) &&
      reachesVersion(upgrade, '4.0') && {
        subject: 'clients with librdkafka older than 2.6.1',
        reason: 'Kafka 4 rejects their SCRAM logins, so upgrade them first',
      },
  ];
  return gaps.filter((gap) => gap !== false);
}

function listMigrationGaps(
  { migrationSign, settings }: RealState,
  version: string | undefined,
  { from, via }: Upgrade,
): Gap[] {
  if (migrationSign !== undefined) {
    const reason = `${migrationSign}, but the rehearsal starts from the beginning`;
    return [{ subject: 'the migration that is in progress', reason }];
  }
  const gaps: (Gap | false)[] = [
    {
      subject: 'a /migration znode of an earlier attempt',
      reason: 'if a rollback left it in ZooKeeper, the controllers do not copy your metadata again',
      isMinorInUpgrade: true,
    },
    via === undefined &&
      compareVersions(getRelease(settings[protocolKey]?.match(/^\d+\.\d+/)?.[0] ?? from), getRelease(from)) <
        0 && {
        subject: `the restart that raises ${protocolKey}`,
        reason: 'the test cluster starts with the new value',
      },
    via === undefined &&
      from.startsWith(`${version}.`) && {
        subject: `whether your brokers run Kafka ${from}`,
        reason: 'they do not report their patch version, and earlier patches have bugs in the migration',
      },
  ];
  return gaps.filter((gap) => gap !== false);
}

/** The metadata version from which a new cluster has a feature enabled. */
const enabledSince: Readonly<Record<string, string>> = {
  'group.version': '4.0',
  'transaction.version': '4.0',
  'eligible.leader.replicas.version': '4.1',
  'share.version': '4.2',
  'streams.version': '4.2',
};

function listFeatureGaps(
  { features, metadataVersion, fencedBrokers, operator }: RealState,
  { from, mode }: Upgrade,
): Gap[] {
  const disabled = Object.entries(enabledSince).flatMap(([name, since]) =>
    features && metadataVersion && compareVersions(metadataVersion, since) >= 0 && !features[name]
      ? name
      : [],
  );
  const gaps: (Gap | false)[] = [
    metadataVersion === undefined && {
      subject: 'the metadata version of your cluster',
      reason: `your files do not show it, but ${formatWithLogin(commands.describeFeatures)} does`,
      needs: 'cluster-copy',
    },
    disabled.length > 0 && {
      subject: `enabling ${disabled.join(' and ')}`,
      reason: 'the feature level is 0 in your cluster, but the test cluster starts with the default',
    },
    {
      subject: `removed ${fencedBrokers ? '' : 'brokers and '}controllers that are still registered`,
      reason: 'they make the feature upgrade fail; "init" can list only brokers, and only from Kafka 4.0 on',
      isMinorInUpgrade: fencedBrokers !== undefined,
    },
    mode === 'kraft' &&
      compareVersions(from, '4.0') < 0 &&
      operator?.metadataState === undefined && {
        subject: 'an unfinished migration from ZooKeeper',
        reason: 'the metric ZkMigrationState of your controllers must be 0 (never migrated) or 3 (finalized)',
        isMinorInUpgrade: true,
      },
  ];
  return gaps.filter((gap) => gap !== false);
}
