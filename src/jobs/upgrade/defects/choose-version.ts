/** Chooses the release to which a team should upgrade, by the defects that are known for its setup. */

import { compareVersions, explainUnsupported } from '../../../model/cluster/mode.ts';
import { type DefectSetup, isCertain, isOfCluster, type Match } from '../../../model/defects/match.ts';
import type { Route } from '../model/stages.ts';
import { findBridgeVersion } from '../rehearsal/migration-experiment.ts';
import { listLastPatches, type TeamCatalogue, type WeighedDefect, weighDefects } from './weigh-defects.ts';

export interface Candidate {
  route: Route;
  /** Of brokers and controllers, because the clients stay the same with every candidate. */
  exposed: WeighedDefect[];
  cured: Match[];
}

/** More do not fit side by side. */
const maxCandidates = 5;

/** @returns the last patch of each of the newest lines, oldest first */
export const listCandidates = (catalogue: TeamCatalogue, setup: DefectSetup): Candidate[] =>
  listLastPatches(catalogue.offered)
    .filter((version) => compareVersions(version, setup.version) > 0)
    .slice(-maxCandidates)
    .map((to) => {
      const route = planRoute(setup, to);
      const { exposed, cured } = weighDefects(catalogue, { route, before: setup, after: setup });
      return { route, exposed: exposed.filter(({ defect }) => isOfCluster(defect)), cured };
    });

const planRoute = ({ version: from, mode }: DefectSetup, to: string): Route =>
  explainUnsupported(mode, to) === undefined
    ? { mode, from, to }
    : { mode: 'zk-to-kraft', from, via: findBridgeVersion(from), to };

export const listSerious = ({ exposed }: Candidate): WeighedDefect[] =>
  exposed.filter((each) => isCertain(each) && each.consequence !== 'lesser');

export const listBlocking = ({ exposed }: Candidate): WeighedDefect[] =>
  exposed.filter(({ consequence }) => consequence === 'no-go');

/** Lower is better. Each criterion decides only if those before it are equal. */
const criteria = {
  blocking: (candidate: Candidate) => listBlocking(candidate).length,
  serious: (candidate: Candidate) => listSerious(candidate).length,
  // The first release of a line has few known defects only because few teams have run it yet.
  unpatched: ({ route }: Candidate) => Number(route.to.endsWith('.0')),
};

export type Criterion = keyof typeof criteria;

/** @returns the first criterion in which they differ */
export const findDecidingCriterion = (first: Candidate, second: Candidate): Criterion | undefined =>
  (Object.keys(criteria) as Criterion[]).find((name) => criteria[name](first) !== criteria[name](second));

/** @returns the newest of the best ones; undefined without a candidate */
export const chooseCandidate = (candidates: readonly Candidate[]): Candidate | undefined =>
  candidates.toReversed().toSorted((first, second) => {
    const name = findDecidingCriterion(first, second);
    return name === undefined ? 0 : criteria[name](first) - criteria[name](second);
  })[0];
