/**
 * The diagnosis says how a night ended, why, and what to change. It follows from stored results alone, and is
 * plain data: the reports and the patch only present it, and `run --json` prints it.
 *
 * A failed run has *misses*: the expectations that it did not meet. For each miss, the first rule in causes/
 * that fits names its *cause*, with the evidence. A cause has an id without measured numbers, so the same
 * cause in several runs becomes one. The computed risks of the team's cluster are causes too, and take over
 * the misses that they explain. One experiment is a night with one run.
 */

import { max, sort, sum } from 'd3-array';
import type { AddedFindings } from '../../base/extension-types.ts';
import type { Outcome } from '../../model/history/checkers/checker.ts';
import {
  type ComparedFolders,
  isRegression,
  mapWorseRuns,
  selectRegressions,
} from '../analysis/compare/compare.ts';
import { getNightOutcome } from '../analysis/gate/gate.ts';
import { allParties, type Party } from '../extensions/feature.ts';
import { askFeatures, findServiceFacts } from '../extensions/installed.ts';
import type { Objectives } from '../formats/objectives.ts';
import { listMissedRisks } from '../formats/risks.ts';
import type { Run } from '../formats/run-json.ts';
import type { Result, Results } from '../formats/suite-json.ts';
import { groupRepeats } from '../numbers/repeats.ts';
import { isOnlyForTopics, listUsedAcceptances } from '../verdicts/objectives/acceptances.ts';
import { listJudgedOutages } from '../verdicts/objectives/limits.ts';
import { type AnyOutcome, getFinalResults, getSuiteOutcome, sortWorstFirst } from '../verdicts/outcomes.ts';
import { type DiagnosedCause, occursIn } from './cause.ts';
import { listAddedDiagnoses } from './causes/index.ts';
import { listCausesOfUsedService, listDependentMisses, listEarlierFailures } from './certainty.ts';
import { listDistinctChanges, type SettingChange } from './changes.ts';
import { findCauses } from './find-causes.ts';
import { findPartyOutage, type PartyOutage } from './party-outage.ts';

export interface Diagnosis extends AddedFindings {
  /** Decides the exit status. A missed risk fails it, and the gate lets a known failure pass. */
  outcome: Outcome;
  /**
   * The worst news about the runs: one has `missed` an expectation, is `worse` than its baseline, or is
   * `unjudged`; the gate's comparison is `incomplete`; or all expectations are `met`.
   */
  verdict: 'missed' | 'worse' | 'unjudged' | 'incomplete' | 'met';
  /** The worst comes first. */
  causes: DiagnosedCause[];
  /** The changes of all causes, each once. */
  changes: SettingChange[];
  /** Whose outages were judged. */
  parties: Party[];
  experiments: DiagnosedExperiment[];
  /** The experiments that an interruption left without any result. They are not among `experiments`. */
  interrupted: string[];
  dependentMisses: DependentMiss[];
}

/** A miss that a fresh service did not repeat: it depends on the earlier failures, or on chance. */
export interface DependentMiss {
  experiment: string;
  index: number;
  earlierFailures: string[];
  /** Their ids. */
  causes: string[];
}

/** The repeated runs of an experiment on one kind of cluster. */
export interface DiagnosedExperiment {
  experiment: string;
  /** The position of its worst run in the plan. The outcome and all figures are those of this run. */
  index: number;
  outcome: AnyOutcome;
  runs: number;
  passedRuns: number;
  isWorse: boolean;
  /** The accepted weaknesses that it needed, apart from those of topics. */
  accepted: Objectives['accepted'];
  outages: PartyOutage[];
  /** The acknowledged records that Kafka and the team's service lost in the worst run; null if unknown. */
  lost: number | null;
  /** How often the service exited by itself in that run. */
  exits: number;
  /** Their ids. */
  causes: string[];
}

/** @param compared the same results against their baseline */
export function diagnose(night: Results, compared?: ComparedFolders): Diagnosis {
  const final = getFinalResults(night.results);
  const { groups = [], interrupted = [] } = Object.groupBy(groupRepeats(final).map(sortRepeats), (repeats) =>
    repeats.every(({ isInterrupted }) => isInterrupted) ? 'interrupted' : 'groups',
  );
  // A fresh service that fails in another way must not hide the miss of the used one.
  const explained = groups.map((repeats) =>
    repeats.filter((each, i) => i === 0 || listDependentMisses(each, night).length > 0),
  );
  const causes = findCauses(explained.flat(), listMissedRisks(night.assessment));
  const judged = final.flatMap(({ run }) => (run ? listJudgedOutages(run) : []));
  const worse = mapWorseRuns(compared && selectRegressions(compared));
  return {
    outcome: getNightOutcome(night, compared),
    verdict: findVerdict(night, compared),
    causes,
    changes: listDistinctChanges(causes.flatMap(({ changes }) => changes)),
    parties: allParties.filter((party) => judged.some((each) => each.party === party)),
    experiments: groups.map((repeats, i) => ({
      ...combineRepeats(repeats),
      isWorse: repeats.some(({ run }) => run !== undefined && worse.has(run)),
      causes: causes
        .filter((cause) => explained[i]!.some((each) => occursIn(cause, each)))
        .map(({ id }) => id),
    })),
    interrupted: interrupted.map(([first]) => first!.experiment),
    dependentMisses: final.flatMap((each) => findDependentMiss(each, night) ?? []),
    ...Object.assign(
      {},
      ...listAddedDiagnoses().map(({ findAcrossRuns }) => findAcrossRuns?.(night.results)),
    ),
  };
}

function findDependentMiss(result: Result, night: Results): DependentMiss | undefined {
  const { experiment, index } = result;
  const causes = listCausesOfUsedService(result, night);
  if (causes.length === 0) return undefined;
  return { experiment, index, earlierFailures: listEarlierFailures(result), causes };
}

function findVerdict({ results }: Results, compared: ComparedFolders | undefined): Diagnosis['verdict'] {
  const ofRuns = getSuiteOutcome(results);
  if (ofRuns === 'failed') return 'missed';
  if (compared && isRegression(compared)) return 'worse';
  if (ofRuns === 'inconclusive') return 'unjudged';
  return compared && compared.gaps.length > 0 ? 'incomplete' : 'met';
}

const listOutages = (run: Run | undefined): PartyOutage[] =>
  allParties.flatMap((party) => findPartyOutage(run ? [run] : [], party) ?? []);

/** If all runs have passed, the worst is the one with the longest outage of any party. */
function sortRepeats(repeats: readonly Result[]): Result[] {
  const sorted = sortWorstFirst(repeats);
  if (sorted.length === 1 || sorted[0]!.outcome !== 'passed') return sorted;
  return sort(sorted, ({ run }) => -(max(listOutages(run), ({ ms }) => ms) ?? 0));
}

/** @param repeats the worst first */
function combineRepeats(repeats: readonly Result[]): Omit<DiagnosedExperiment, 'isWorse' | 'causes'> {
  const { experiment, index, outcome, run } = repeats[0]!;
  return {
    experiment,
    index,
    outcome,
    runs: repeats.length,
    passedRuns: repeats.filter((each) => each.outcome === 'passed').length,
    accepted: run ? listUsedAcceptances(run).filter((each) => !isOnlyForTopics(each)) : [],
    outages: listOutages(run),
    lost: run ? countLost(run) : null,
    exits: (run && findServiceFacts(run)?.exits) ?? 0,
  };
}

/** A record that a producer gave up on was never acknowledged, so it does not count. */
export function countLost(run: Run): number | null {
  const added = askFeatures(run, ({ countLost }, result) => countLost?.(result));
  const counts = [
    added.find(({ ofTestTopic }) => ofTestTopic)?.ofTestTopic ?? run.safety.lost,
    ...added.flatMap(({ own = [] }) => own),
  ];
  const total = sum(counts);
  return total === 0 && counts.includes(null) ? null : total;
}
