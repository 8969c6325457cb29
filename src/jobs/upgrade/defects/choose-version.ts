/** Chooses the release to which a team should upgrade, by the defects that are known for its setup. */

import { compareVersions, explainUnsupported } from '../../../model/cluster/mode.ts';
import {
  type DefectSetup,
  isCertain,
  isOfCluster,
  isSerious,
  type Match,
} from '../../../model/defects/match.ts';
import type { Route } from '../model/stages.ts';
import { findBridgeVersion } from '../rehearsal/migration-experiment.ts';
import {
  isSeriousForSetup,
  listLastPatches,
  type TeamCatalogue,
  type WeighedDefect,
  weighDefects,
} from './weigh-defects.ts';

export interface Candidate {
  route: Route;
  stopover: string | undefined;
  /** Of brokers and controllers, because the clients stay the same with every candidate. */
  exposed: WeighedDefect[];
  cured: Match[];
}

export interface Choice {
  /** The last patch of each of the newest lines, oldest first. */
  candidates: Candidate[];
  winner: Candidate;
  /** Whether the present version is better than even the winner. */
  stays: boolean;
}

/** More do not fit side by side. */
const maxCandidates = 5;

/** @returns undefined if no release is newer */
export function chooseVersion(catalogue: TeamCatalogue, setup: DefectSetup): Choice | undefined {
  const recent = listLastPatches(catalogue.offered).slice(-maxCandidates);
  const candidates = recent
    .filter((version) => compareVersions(version, setup.version) > 0)
    .map((to): Candidate => {
      const route = planRoute(setup, to);
      const { exposed, ...others } = weighDefects(catalogue, { route, before: setup, after: setup });
      return { route, exposed: exposed.filter(({ defect }) => isOfCluster(defect)), ...others };
    });
  const winner = chooseCandidate(candidates);
  if (winner === undefined) return undefined;
  const isWorse = listAdded(winner).length > 0 && !winner.cured.some(isSeriousForSetup);
  // An older version lacks too many fixes to be worth keeping.
  return { candidates, winner, stays: isWorse && recent.includes(setup.version) };
}

const planRoute = ({ version: from, mode }: DefectSetup, to: string): Route =>
  explainUnsupported(mode, to) === undefined
    ? { mode, from, to }
    : { mode: 'zk-to-kraft', from, via: findBridgeVersion(from), to };

export const listSerious = ({ exposed }: Candidate): WeighedDefect[] =>
  exposed.filter((each) => isCertain(each) && each.consequence !== 'lesser');

export const listBlocking = ({ exposed }: Candidate): WeighedDefect[] =>
  exposed.filter(({ consequence }) => consequence === 'no-go');

/** The serious defects that depend on something that the team's files do not show. */
export const listPossible = ({ exposed }: Candidate): WeighedDefect[] =>
  exposed.filter(({ consequence }) => consequence === 'unknown');

/** The serious defects, certain or possible, that the team would have in operation only after the upgrade. */
export const listAdded = ({ exposed }: Candidate): WeighedDefect[] =>
  exposed.filter(({ defect, isNew }) => isNew && isSerious(defect) && defect.during === 'operation');

/** Lower is better. Each criterion decides only if those before it are equal. */
const criteria = {
  blocking: (candidate: Candidate) => listBlocking(candidate).length,
  serious: (candidate: Candidate) => listSerious(candidate).length,
  // The first release of a line has few known defects only because few teams have run it yet.
  unpatched: ({ route }: Candidate) => Number(route.to.endsWith('.0')),
  // While a question is open, the version must be safe with both answers.
  added: (candidate: Candidate) => listAdded(candidate).length,
  possible: (candidate: Candidate) => listPossible(candidate).length,
};

export type Criterion = keyof typeof criteria;

/** @returns the first criterion in which they differ */
export const findDecidingCriterion = (first: Candidate, second: Candidate): Criterion | undefined =>
  (Object.keys(criteria) as Criterion[]).find((name) => criteria[name](first) !== criteria[name](second));

/** @returns the newest of the best ones; undefined without a candidate */
const chooseCandidate = (candidates: readonly Candidate[]): Candidate | undefined =>
  candidates.toReversed().toSorted((first, second) => {
    const name = findDecidingCriterion(first, second);
    return name === undefined ? 0 : criteria[name](first) - criteria[name](second);
  })[0];
