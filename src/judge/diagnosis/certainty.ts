/**
 * What one run proves. Two doubts can justify another run: a failure may be due to chance, or it may depend
 * on the earlier failures that the same service had been through.
 */

import { findServiceFacts } from '../extensions/installed.ts';
import { listMissedRisks } from '../formats/risks.ts';
import type { Run } from '../formats/run-json.ts';
import type { Result, Results } from '../formats/suite-json.ts';
import type { Measure } from '../numbers/measures.ts';
import { getRepeatKey } from '../numbers/repeats.ts';
import { listBrokenCommonChecks } from '../verdicts/checks/index.ts';
import { identifyExpectation } from '../verdicts/expectations.ts';
import { listLimits } from '../verdicts/objectives/limits.ts';
import { filterConclusive } from '../verdicts/outcomes.ts';
import { explainsMiss } from './causes/risk.ts';
import { type ExplainedMiss, explainMisses } from './find-causes.ts';

type Night = Pick<Results, 'results' | 'assessment'>;

/** Adds the checks that stay failed for the gate, whatever a repetition would show. */
export function addProvedChecks(night: Night): Result[] {
  return night.results.map((result) => {
    const provedChecks = new Set([
      ...(result.run === undefined ? [] : listBrokenLimits(result.run)),
      // A repetition has a fresh service, so it cannot refute what happened to a used one.
      ...listDependentMisses(result, night).flatMap(
        ({ miss }) => identifyExpectation(miss.expectation, miss.run) ?? [],
      ),
      // Most defects of Kafka are races, so a repetition that passes refutes nothing.
      ...listBrokenCommonChecks(result.run ?? {}).map(({ id }) => id),
    ]);
    return provedChecks.size === 0 ? result : { ...result, provedChecks: [...provedChecks] };
  });
}

/**
 * The team's limit applies to every failure, so one breach is proof. A breach that the test machine may have
 * caused is inconclusive, and not failed.
 */
function listBrokenLimits(run: Run): string[] {
  // A limit that only follows from timeouts is an estimate, which one run can exceed by chance.
  const limits = listLimits({ ...run, explainedOutages: undefined });
  return run.expectations
    .filter(({ outcome, measure }) => outcome === 'failed' && limits.has(measure as Measure))
    .flatMap((expectation) => identifyExpectation(expectation, run) ?? []);
}

/** A probable timeout does not count if the team's timeouts are known to be too short. */
const isTimeout = ({ isTimeout = false, cause }: ExplainedMiss): boolean =>
  isTimeout === 'probably' ? cause.remarks.every(({ kind }) => kind !== 'other-cause') : isTimeout;

export const listEarlierFailures = ({ run }: Result): string[] =>
  (run && findServiceFacts(run)?.earlierFailures) ?? [];

/** The misses of a used service, unless their own evidence shows that earlier failures played no part. */
export function listDependentMisses(result: Result, { assessment }: Night): ExplainedMiss[] {
  if (listEarlierFailures(result).length === 0) return [];

  const risks = listMissedRisks(assessment);
  return explainMisses(result).filter(
    (each) => each.mayDependOnPast && !isTimeout(each) && !risks.some((risk) => explainsMiss(risk, each)),
  );
}

/** Whether only a further run can tell if a miss depends on earlier failures. */
export function needsFreshService(result: Result, night: Night): boolean {
  const misses = listDependentMisses(result, night);
  if (misses.length === 0 || listFreshRepeats(result, night).length > 0) return false;
  const seen = listFreshResults(night).flatMap(explainMisses);
  return misses.some(({ cause }) => seen.every((each) => each.cause.id !== cause.id));
}

/** The ids of the causes whose expectations a fresh service met in the same experiment. */
export function listCausesOfUsedService(result: Result, night: Night): string[] {
  const ids = listDependentMisses(result, night).flatMap(({ cause, miss }) => {
    const checks = listFreshRepeats(result, night)
      .flatMap(({ run }) => run!.expectations)
      .filter(({ measure }) => measure === miss.expectation.measure);
    return checks.length > 0 && checks.every(({ outcome }) => outcome === 'passed') ? cause.id : [];
  });
  return [...new Set(ids)];
}

const listFreshResults = ({ results }: Night): Result[] =>
  filterConclusive(results).filter((each) => listEarlierFailures(each).length === 0);

const listFreshRepeats = (result: Result, night: Night): Result[] =>
  listFreshResults(night).filter((each) => getRepeatKey(each) === getRepeatKey(result));
