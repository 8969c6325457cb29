import { listMechanisms } from '../../../kafka/setup/broker-security.ts';
import { compareVersions, completeVersion, getRelease, reachesVersion } from '../../../model/cluster/mode.ts';
import type { Properties } from '../model/edit.ts';
import type { SetupProblem, Upgrade } from './finding.ts';

interface KnownBug {
  id: string;
  /** The affected versions. */
  versions: RegExp;
  /** The oldest version with the fix. */
  fixedIn: string;
  /** Missing if the files cannot rule the bug out. */
  appliesTo?(settings: Properties, upgrade: Upgrade, isMigration: boolean): boolean;
  /** Begins with "if" where it depends on something that the files do not show. */
  effect: string;
}

const verifiesTransactions = (settings: Properties): boolean =>
  settings['transaction.partition.verification.enable']?.toLowerCase() !== 'false';

const knownBugs: readonly KnownBug[] = [
  {
    id: 'KAFKA-15353',
    versions: /^3\.5\.[01]$/,
    fixedIn: '3.5.2',
    appliesTo: (_, upgrade) => reachesVersion(upgrade, '3.5'),
    effect: 'during the rolling upgrade, a partition can get an empty ISR and become unavailable',
  },
  {
    id: 'KAFKA-15653',
    versions: /^3\.6\.0$/,
    fixedIn: '3.6.1',
    appliesTo: verifiesTransactions,
    effect: 'if transactional producers use compression, brokers can reject their records as invalid',
  },
  {
    id: 'KAFKA-16692',
    versions: /^3\.(6\.[0-2]|7\.0)$/,
    fixedIn: '3.7.1',
    appliesTo: (settings, upgrade) => reachesVersion(upgrade, '3.6') && verifiesTransactions(settings),
    effect:
      'if you use transactions, writes can fail during the rolling upgrade, because old brokers reject the verification requests of new brokers',
  },
  {
    id: 'KAFKA-16583',
    versions: /^3\.7\.0$/,
    fixedIn: '3.7.1',
    appliesTo: (_, upgrade) => reachesVersion(upgrade, '3.7') && upgrade.mode.startsWith('kraft'),
    effect:
      'if a partition was reassigned with the old metadata version, upgraded nodes can fail with an UnwritableMetadataException',
  },
  {
    id: 'KAFKA-17584',
    versions: /^3\.([3-6]\.\d+|7\.[01]|8\.0)$/,
    fixedIn: '3.7.2',
    appliesTo: ({
      'log.retention.ms': ms,
      'log.retention.hours': hours = 168,
      'log.retention.minutes': minutes = Number(hours) * 60,
    }) => ms === undefined && Number(minutes) !== 168 * 60,
    effect:
      "if you change a broker setting such as message.max.bytes dynamically, the brokers' retention falls back to 7 days, because you do not set log.retention.ms",
  },
  {
    id: 'KAFKA-19480',
    versions: /^3\.9\.[01]$/,
    fixedIn: '3.9.2',
    appliesTo: (settings, _, isMigration) =>
      isMigration && settings['zookeeper.set.acl']?.toLowerCase() === 'true',
    effect: 'if zookeeper-security-migration.sh has created an empty /migration znode, the migration hangs',
  },
  {
    id: 'KAFKA-19444',
    versions: /^4\.0\.0$/,
    fixedIn: '4.0.1',
    appliesTo: (settings) => listMechanisms(settings).includes('GSSAPI'),
    effect: 'if clients use librdkafka older than 2.11, they cannot log in with Kerberos',
  },
  {
    id: 'KAFKA-20322',
    versions: /^4\.2\.0$/,
    fixedIn: '4.2.1',
    appliesTo: (_, upgrade) => reachesVersion(upgrade, '4.2'),
    effect:
      'if you use transactions, they can stall during the rolling upgrade, because old brokers do not understand the transaction markers of new coordinators',
  },
  {
    id: 'KAFKA-20505',
    versions: /^4\.2\.0$/,
    fixedIn: '4.2.1',
    effect: 'if you use share groups, a broker can deadlock',
  },
  {
    id: 'KAFKA-20254',
    versions: /^4\.2\.0$/,
    fixedIn: '4.2.1',
    effect: 'if you use Kafka Streams, it is not safe to convert its classic groups to streams groups',
  },
];

/** No release has their fix yet, so they cannot require a change. */
const openBugs = [
  {
    id: 'KAFKA-20734',
    versions: /^4\.(3\.[0-2]|4\.0)$/,
    effect: 'if a transaction ends while one of its partitions has no leader, it hangs in that partition',
    workaround: 'after a partition was offline, run "kafka-transactions.sh find-hanging"',
  },
];

/** Finds newer patches of the chosen versions, and known bugs that the test cluster may not run into. */
export const checkPatches = (settings: Properties, upgrade: Upgrade): SetupProblem[] => [
  ...findFixedBugs(settings, upgrade),
  ...openBugs
    .filter(({ versions }) => versions.test(upgrade.to))
    .map(
      (bug): SetupProblem => ({
        severity: 'optional',
        problem: describeBugs(upgrade.to, [bug]),
        remedy: bug.workaround,
      }),
    ),
];

function findFixedBugs(settings: Properties, upgrade: Upgrade): SetupProblem[] {
  const { from, via = from, to, mode } = upgrade;
  // A rolling upgrade leaves the old version, but a migration runs on it.
  const migratesOn = mode === 'zk-to-kraft' ? via : undefined;
  return [...new Set([migratesOn ?? to, to])].flatMap((version): SetupProblem[] => {
    const isMigration = version === migratesOn;
    const bugs = knownBugs.filter(
      ({ versions, appliesTo }) =>
        versions.test(version) && (appliesTo?.(settings, upgrade, isMigration) ?? true),
    );
    // Some releases never got a fix, and the remedies must not name different versions.
    const versions = [version, ...bugs.map(({ fixedIn }) => fixedIn)].sort(compareVersions);
    const newest = completeVersion(getRelease(versions.at(-1)!));
    const remedy = `upgrade to ${newest} ${isMigration ? 'before the migration' : 'instead'}`;
    if (bugs.length > 0)
      return [{ severity: 'required', problem: describeBugs(version, bugs), remedy, fixedVersion: newest }];
    const problem = `Kafka ${version} lacks the bug fixes of the newer patch ${newest}`;
    return compareVersions(newest, version) > 0 ? [{ severity: 'optional', problem, remedy }] : [];
  });
}

function describeBugs(version: string, bugs: readonly Pick<KnownBug, 'id' | 'effect'>[]): string {
  const effects = bugs.map(({ id, effect }) => `${id}: ${effect}`).join('. ');
  return `Kafka ${version} has ${bugs.length === 1 ? 'the bug' : `${bugs.length} known bugs.`} ${effects}`;
}
