/** Finds newer patches of the chosen versions, and known bugs that the test cluster may not run into. */

import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import { compareVersions, completeVersion, getRelease } from '../../../model/cluster/mode.ts';
import type { Properties } from '../model/edit.ts';
import type { SetupProblem, Upgrade } from './finding.ts';
import { type KnownBug, knownBugs } from './known-bugs.ts';

export function checkPatches(
  settings: Properties,
  upgrade: Upgrade,
  topics?: readonly TopicSpec[],
): SetupProblem[] {
  const { from, via = from, to, mode } = upgrade;
  // A rolling upgrade leaves the old version, but a migration runs on it.
  const migratesOn = mode === 'zk-to-kraft' ? via : undefined;
  return [...new Set([migratesOn ?? to, to])].flatMap((version) => {
    const isMigration = version === migratesOn;
    const bugs = knownBugs.filter(
      ({ versions, appliesTo }) =>
        versions.test(version) && (appliesTo?.({ settings, topics, upgrade, isMigration }) ?? true),
    );
    const lasting = bugs.filter((bug) => bug.workaround && bug.versions.test(findLastPatch(version)));
    const fixed = bugs.filter((bug) => !lasting.includes(bug));
    return [
      ...adviseOnVersion(version, fixed, isMigration),
      ...lasting.map((bug) => describeBugs(version, [bug], bug.workaround!)),
    ];
  });
}

const findLastPatch = (version: string): string => completeVersion(getRelease(version));

function adviseOnVersion(version: string, all: readonly KnownBug[], isMigration: boolean): SetupProblem[] {
  const serious = all.filter(({ isMinor }) => !isMinor);
  const bugs = serious.length > 0 ? serious : all;
  // Some releases never got a fix.
  const versions = [version, ...bugs.flatMap(({ fixedIn }) => fixedIn ?? [])].sort(compareVersions);
  const newest = findLastPatch(versions.at(-1)!);
  const remedy = `upgrade to ${newest} ${isMigration ? 'before the migration' : 'instead'}`;
  if (bugs.length > 0)
    return [{ ...describeBugs(version, bugs, remedy), ...(serious.length > 0 && { fixedVersion: newest }) }];
  const problem = `Kafka ${version} lacks the bug fixes of the newer patch ${newest}`;
  return compareVersions(newest, version) > 0 ? [{ severity: 'optional', problem, remedy }] : [];
}

function describeBugs(version: string, bugs: readonly KnownBug[], remedy: string): SetupProblem {
  const effects = bugs.map(({ id, effect }) => `${id}: ${effect}`).join('. ');
  return {
    names: bugs.map(({ id }) => id),
    severity: bugs.every(({ isMinor }) => isMinor) ? 'optional' : 'required',
    problem: `Kafka ${version} has ${bugs.length === 1 ? 'the bug' : `${bugs.length} known bugs.`} ${effects}`,
    remedy,
  };
}
