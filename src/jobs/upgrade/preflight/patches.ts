import { listMechanisms } from '../../../kafka/setup/broker-security.ts';
import { compareVersions, completeVersion, getRelease } from '../../../model/cluster/mode.ts';
import type { Properties } from '../model/edit.ts';
import type { SetupProblem, Upgrade } from './finding.ts';

/** Finds newer patches of the chosen versions, and known bugs that the test cluster would not run into. */
export function checkPatches(settings: Properties, { from, via = from, to, mode }: Upgrade): SetupProblem[] {
  // A rolling upgrade leaves the old version, but a migration runs on it.
  const migratesOn = mode === 'zk-to-kraft' ? via : undefined;
  return [...new Set([migratesOn ?? to, to])].flatMap((version): SetupProblem | [] => {
    const newest = completeVersion(getRelease(version));
    if (compareVersions(newest, version) <= 0) return [];
    const isMigration = version === migratesOn;
    const bug = findBug(settings, version, isMigration);
    return {
      severity: bug === undefined ? 'optional' : 'required',
      problem: bug ?? `Kafka ${version} lacks the bug fixes of the newer patch ${newest}`,
      remedy: `upgrade to ${newest} ${isMigration ? 'before the migration' : 'instead'}`,
    };
  });
}

function findBug(settings: Properties, version: string, isMigration: boolean): string | undefined {
  if (isMigration && /^3\.9\.[01]$/.test(version) && settings['zookeeper.set.acl']?.toLowerCase() === 'true')
    return `a migration on Kafka ${version} hangs if zookeeper-security-migration.sh has created an empty /migration znode (KAFKA-19480)`;
  if (version === '4.0.0' && listMechanisms(settings).includes('GSSAPI'))
    return 'clients with librdkafka older than 2.11 cannot log in to Kafka 4.0.0 with Kerberos (KAFKA-19444)';
  return undefined;
}
