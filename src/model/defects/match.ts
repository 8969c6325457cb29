/** Finds the known defects that can hit a setup, or a change from one setup to another. */

import {
  compareVersions,
  completeVersion,
  explainUnsupported,
  getRelease,
  reachesVersion,
  type StandingMode,
} from '../cluster/mode.ts';
import { hasRole } from '../cluster/team-client.ts';
import type { Catalogue } from './catalogue.ts';
import { meetsCondition, type SetupFacts } from './conditions.ts';
import type { Condition, Defect } from './defect.ts';
import { isAffected } from './releases.ts';
import type { ModeTrait, TeamTrait } from './traits.ts';

export interface DefectSetup extends SetupFacts<TeamTrait> {
  /** Of the brokers and controllers, such as 3.9.2. */
  version: string;
  mode: StandingMode;
  /** Or the inter-broker protocol version. The default is that of `version`. */
  metadataVersion?: string | undefined;
  /** The default is `version`, because MirrorMaker comes with Kafka. */
  mirrorMakerVersion?: string | undefined;
}

export interface Match {
  defect: Defect;
  /** The affected version of the defect's component. Of several clients, it is the oldest. */
  version: string;
  /** The conditions that the setup neither meets nor rules out. Without any, the setup is exposed. */
  unknown: Condition[];
  /** The oldest newer release that lacks the defect, and supports the mode. Missing until one is released. */
  fixedIn: string | undefined;
}

export interface DefectChanges {
  /** They strike only while the change is made or rolled back. */
  during: Match[];
  added: Match[];
  kept: Match[];
  cured: Match[];
}

/**
 * Every release has dozens of defects. A serious one is common and does not end by itself, or it is
 * occasional and not even a restart ends it.
 */
export function isSerious({ harm, likelihood, recovery }: Defect): boolean {
  if (harm === 'other' || likelihood === 'rare') return false;
  return likelihood === 'common' ? recovery !== 'automatic' : recovery === 'repair';
}

export const isCertain = ({ unknown }: Match): boolean => unknown.length === 0;

/**
 * Finds the defects that can strike in operation, worst first. A Java client whose version is unknown or
 * older than 3.3 has none here, so the caller must say that it was not checked.
 */
export function findDefects(catalogue: Catalogue, setup: DefectSetup): Match[] {
  const facts = addModeTraits(setup, [setup.mode]);
  const matches = catalogue.defects.flatMap((defect) =>
    defect.during === 'operation' ? matchDefect(catalogue, defect, listVersions(defect, setup), facts) : [],
  );
  return matches.sort(compareMatches);
}

/**
 * Compares the setups before and after one stage: an upgrade, a migration to KRaft on one version, or a
 * change of settings or clients. Each list has the worst defect first.
 */
export function compareDefects(catalogue: Catalogue, before: DefectSetup, after: DefectSetup): DefectChanges {
  const [old, current] = [findDefects(catalogue, before), findDefects(catalogue, after)];
  const isIn = (matches: Match[], { defect }: Match): boolean =>
    matches.some((each) => each.defect === defect);
  const during = catalogue.defects.flatMap((defect) => {
    const exposure = findExposure(defect, before, after);
    return exposure ? matchDefect(catalogue, defect, [exposure.version], exposure.facts) : [];
  });
  return {
    during: during.sort(compareMatches),
    added: current.filter((match) => !isIn(old, match)),
    kept: current.filter((match) => isIn(old, match)),
    cured: old.filter((match) => !isIn(current, match)),
  };
}

/** @returns the version and the facts that count, if the change has the step in which the defect strikes */
function findExposure(
  { during, crossing }: Defect,
  before: DefectSetup,
  after: DefectSetup,
): { version: string; facts: SetupFacts } | undefined {
  const findInUpgrade = (from: string, to: string, version: string) =>
    reachesVersion({ from, to }, crossing ?? to)
      ? { version, facts: addModeTraits(after, [after.mode]) }
      : undefined;
  const getMetadataLine = ({ version, metadataVersion = version }: DefectSetup): string =>
    getRelease(metadataVersion);
  switch (during) {
    case 'operation':
      return undefined;
    case 'rolling-upgrade':
      return findInUpgrade(before.version, after.version, after.version);
    case 'rollback':
      return findInUpgrade(before.version, after.version, before.version);
    case 'feature-upgrade':
      return findInUpgrade(getMetadataLine(before), getMetadataLine(after), after.version);
    case 'migration':
    case 'migration-rollback':
      return before.mode === 'zk' && after.mode !== 'zk'
        ? { version: before.version, facts: addModeTraits(before, [before.mode, after.mode]) }
        : undefined;
  }
}

function addModeTraits(setup: DefectSetup, modes: readonly StandingMode[]): SetupFacts {
  const ofModes: Record<ModeTrait, boolean> = {
    zookeeper: modes.includes('zk'),
    kraft: modes.some((mode) => mode !== 'zk'),
    'combined-nodes': modes.includes('kraft-combined'),
    'separate-controllers': modes.includes('kraft'),
  };
  return { ...setup, traits: { ...setup.traits, ...ofModes } };
}

export const isOfCluster = ({ component }: Defect): boolean =>
  component === 'broker' || component === 'controller';

/** The versions of the defect's component in this setup, oldest first. */
function listVersions(defect: Defect, setup: DefectSetup): string[] {
  if (isOfCluster(defect)) return [setup.version];
  const { component } = defect;
  if (component === 'mirrormaker') return [setup.mirrorMakerVersion ?? setup.version];
  const role = component === 'producer' || component === 'consumer' ? component : undefined;
  return (setup.clients ?? [])
    .filter((client) => client.library === 'java' && (role === undefined || hasRole(client, role)))
    .flatMap(({ version }) => (version === undefined ? [] : completeVersion(version)))
    .sort(compareVersions);
}

function matchDefect(
  { releases, offered = releases }: Catalogue,
  defect: Defect,
  versions: readonly string[],
  facts: SetupFacts,
): Match | [] {
  const version = versions.find((each) => isAffected(defect, each));
  if (version === undefined) return [];
  const { component, needs } = defect;
  const isOptional = component === 'mirrormaker' || component === 'admin-client';
  const conditions: Condition[] = isOptional ? [component, ...needs] : needs;
  const answers = conditions.map((condition) => meetsCondition(facts, condition));
  if (answers.includes(false)) return [];
  const needsZooKeeper = facts.traits.zookeeper === true && isOfCluster(defect);
  const isFixed = (release: string): boolean =>
    compareVersions(release, version) > 0 &&
    !isAffected(defect, release) &&
    !(needsZooKeeper && explainUnsupported('zk', release) !== undefined);
  const unknown = conditions.filter((_, index) => answers[index] === undefined);
  return { defect, version, unknown, fixedIn: (isOfCluster(defect) ? offered : releases).find(isFixed) };
}

/** @returns the unreleased version with the fix: a patch of the same line, or else the first of all */
export function findPlannedFix({ releases }: Catalogue, { defect, version }: Match): string | undefined {
  const later = defect.fixed.filter((each) => compareVersions(each, version) > 0).sort(compareVersions);
  const ofLine = later.filter((each) => getRelease(each) === getRelease(version));
  const fixes = ofLine.length > 0 ? ofLine : later;
  return fixes.some((each) => releases.includes(each)) ? undefined : fixes[0];
}

/** Each criterion decides only if those before it are equal. */
const listCriteria = ({ defect, unknown }: Match): boolean[] => [
  isSerious(defect),
  unknown.length === 0,
  defect.harm !== 'other',
  defect.harm === 'loses-data' || defect.harm === 'corrupts-data',
  defect.likelihood === 'common',
  defect.likelihood !== 'rare',
  defect.recovery === 'repair',
];

export function compareMatches(first: Match, second: Match): number {
  const [ofFirst, ofSecond] = [listCriteria(first), listCriteria(second)];
  const deciding = ofFirst.findIndex((isMet, index) => isMet !== ofSecond[index]);
  if (deciding === -1) return first.defect.id.localeCompare(second.defect.id);
  return ofFirst[deciding] ? -1 : 1;
}
