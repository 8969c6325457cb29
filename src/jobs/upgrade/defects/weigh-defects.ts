/** Decides what each known defect of Kafka means for a change. docs/guides/upgrades.md has the rules. */

import { compareVersions, explainUnsupported, getRelease } from '../../../model/cluster/mode.ts';
import type { Catalogue } from '../../../model/defects/catalogue.ts';
import {
  compareDefects,
  compareMatches,
  type DefectSetup,
  findDefects,
  isCertain,
  isOfCluster,
  isSerious,
  type Match,
} from '../../../model/defects/match.ts';
import { isAffected } from '../../../model/defects/releases.ts';
import { migrateSetup, upgradeSetup } from '../../../model/defects/upgrade-setup.ts';
import { listStagesWith, type Route, type Stage } from '../model/stages.ts';
import { type Consequence, consequences } from '../model/upgrade-json.ts';

export interface TeamCatalogue extends Catalogue {
  offered: readonly string[];
  /** The versions, oldest first, on one of which the team's operator has to stop on this route. */
  listStopovers: (route: Route) => string[];
  /** Who operates the nodes, if the team does not. */
  provider: string | undefined;
}

/** `before` and `after` both have today's Kafka version and mode. `route` has the new version and mode. */
export interface Change {
  route: Route;
  before: DefectSetup;
  after: DefectSetup;
}

interface Exposure extends Match {
  /** The setup was not exposed to it before the change. */
  isNew: boolean;
}

interface Trace {
  exposures: Exposure[];
  cured: Match[];
  stopover: string | undefined;
}

export interface WeighedDefect extends Exposure {
  consequence: Consequence;
  /** For a No-go: the release to take, and which version of the change it replaces. */
  remedy?: { version: string; replaces: 'from' | 'migration' | 'to' | 'client' };
}

/** @returns each defect once, the worst first */
export function weighDefects(
  catalogue: TeamCatalogue,
  change: Change,
): { exposed: WeighedDefect[] } & Omit<Trace, 'exposures'> {
  const { exposures, cured, stopover } = traceDefects(catalogue, change);
  const isCured = (match: Match): boolean => includesDefect(cured, match);
  const weighed = exposures
    .map((exposure) => ({ ...exposure, ...weigh(catalogue, change, exposure, stopover) }))
    .toSorted((a, b) => consequences.indexOf(a.consequence) - consequences.indexOf(b.consequence))
    // What the last stage cures counts in an earlier stage only if the team has to act.
    .filter((each) => !isCured(each) || each.consequence === 'no-go' || each.consequence === 'workaround');
  const exposed = weighed.filter((each, index) => !includesDefect(weighed.slice(0, index), each));
  return { exposed, cured: cured.filter((match) => !includesDefect(exposed, match)), stopover };
}

const includesDefect = (matches: readonly Match[], { defect }: Match): boolean =>
  matches.some((each) => each.defect === defect);

/** Takes the newest stopover with the fewest serious defects. Certain ones count before possible ones. */
function traceDefects(catalogue: TeamCatalogue, change: Change): Trace {
  const count = ({ exposures }: Trace, isCounted: (match: Match) => boolean): number =>
    new Set(exposures.filter(isCounted).map(({ defect }) => defect)).size;
  const isPossible = ({ defect }: Match): boolean => isSerious(defect);
  const traces = catalogue.listStopovers(change.route).map((each) => traceStages(catalogue, change, each));
  const [best] = traces
    .toReversed()
    .toSorted(
      (a, b) =>
        count(a, isSeriousForSetup) - count(b, isSeriousForSetup) ||
        count(a, isPossible) - count(b, isPossible),
    );
  return best ?? traceStages(catalogue, change, undefined);
}

/** The cluster runs for days between two stages, so the defects of each stage count. */
function traceStages(
  catalogue: TeamCatalogue,
  { route, before, after }: Change,
  stopover: string | undefined,
): Trace {
  const stages = listStagesWith(route, stopover);
  const pass = (setup: DefectSetup, { kind, to }: Stage): DefectSetup =>
    kind === 'migration' ? migrateSetup(setup) : upgradeSetup(setup, to);
  const setups = [
    ...stages.map((_, i) => stages.slice(0, i).reduce(pass, before)),
    stages.reduce(pass, after),
  ];
  const [present, final] = [findDefects(catalogue, before), findDefects(catalogue, setups.at(-1)!)];
  const matches = stages.map((_, i) => {
    const { during, added, kept } = compareDefects(catalogue, setups[i]!, setups[i + 1]!);
    return [...during, ...added, ...kept];
  });
  const exposures = matches
    .toReversed()
    .flat()
    .toSorted(compareMatches)
    .map((match) => ({ ...match, isNew: !includesDefect(present, match) }));
  return { exposures, cured: present.filter((match) => !includesDefect(final, match)), stopover };
}

export const isLeftToProvider = ({ provider }: TeamCatalogue, { defect }: Match): boolean =>
  provider !== undefined && defect.workaround?.needsNodeAccess === true;

export const isSeriousForSetup = (match: Match): boolean => isCertain(match) && isSerious(match.defect);

const isNewWithoutWorkaround = (exposure: Exposure): boolean =>
  isSeriousForSetup(exposure) && exposure.isNew && exposure.defect.workaround === undefined;

function weigh(
  catalogue: TeamCatalogue,
  change: Change,
  exposure: Exposure,
  stopover: string | undefined,
): Pick<WeighedDefect, 'consequence' | 'remedy'> {
  const { defect, isNew } = exposure;
  if (!isSerious(defect)) return { consequence: 'lesser' };
  if (!isCertain(exposure)) return { consequence: 'unknown' };
  const { from, to, mode } = change.route;
  // No version of the brokers fixes a client. And a change of settings does not choose a version.
  const keepsVersion = !isOfCluster(defect) || (from === to && mode !== 'zk-to-kraft');
  if (keepsVersion && !isNew) return { consequence: 'none' };
  // The stopover is already the best version that the operator allows.
  const isOfStopover = isOfCluster(defect) && exposure.version === stopover;
  const ofPatch = isOfStopover ? undefined : findPatch(catalogue, change, exposure);
  if (ofPatch !== undefined) return { consequence: 'no-go', remedy: ofPatch };
  if (isLeftToProvider(catalogue, exposure)) return { consequence: 'none' };
  if (defect.workaround !== undefined) return { consequence: 'workaround' };
  const version = isNew ? findOtherRelease(catalogue, change) : undefined;
  return version ? { consequence: 'no-go', remedy: { version, replaces: 'to' } } : { consequence: 'none' };
}

const traceTo = (catalogue: TeamCatalogue, change: Change, to: string): Exposure[] =>
  traceDefects(catalogue, { ...change, route: { ...change.route, to } }).exposures;

/** A patch is no remedy if it brings another serious defect that has no workaround. */
function findPatch(catalogue: TeamCatalogue, change: Change, exposure: Exposure): WeighedDefect['remedy'] {
  const { defect, version } = exposure;
  const { route } = change;
  const patches = (isOfCluster(defect) ? catalogue.offered : catalogue.releases).filter(
    (each) =>
      getRelease(each) === getRelease(version) &&
      compareVersions(each, version) > 0 &&
      !isAffected(defect, each),
  );
  const replace = (replaces: NonNullable<WeighedDefect['remedy']>['replaces'], patch = patches.at(-1)) =>
    patch === undefined ? undefined : { version: patch, replaces };
  if (!isOfCluster(defect)) return replace('client');
  if (defect.during === 'rollback') return replace('from');
  if (route.mode === 'zk-to-kraft' && version === (route.via ?? route.from)) return replace('migration');
  const chosen = traceTo(catalogue, change, route.to);
  const better = patches.findLast((patch) =>
    traceTo(catalogue, change, patch).every(
      (each) => !isNewWithoutWorkaround(each) || includesDefect(chosen, each),
    ),
  );
  return better === undefined ? undefined : replace('to', better);
}

/** @returns a release that brings no serious defect without a workaround; a newer one if there is any */
function findOtherRelease(catalogue: TeamCatalogue, change: Change): string | undefined {
  const { from, via = from, to, mode } = change.route;
  const others = listLastPatches(catalogue.offered).filter(
    (version) =>
      compareVersions(version, via) > 0 &&
      explainUnsupported(mode === 'zk' ? mode : 'kraft', version) === undefined &&
      !traceTo(catalogue, change, version).some(isNewWithoutWorkaround),
  );
  return others.find((version) => compareVersions(version, to) > 0) ?? others.at(-1);
}

/** @param releases oldest first, like the result */
export const listLastPatches = (releases: readonly string[]): string[] => [
  ...new Map(releases.map((version) => [getRelease(version), version])).values(),
];
