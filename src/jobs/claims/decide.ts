/** Decides claims by the results of runs. Only conclusive runs count. */

import { mergeExperiment } from '../../base/compatibility/names.ts';
import { minRuns } from '../../judge/analysis/run-counts.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { getThresholdMs, getUpperBound } from '../../judge/numbers/measures.ts';
import { computeMedianInterval } from '../../judge/numbers/median.ts';
import { getComparableValue } from '../../judge/numbers/outage-parts.ts';
import { filterConclusive } from '../../judge/verdicts/outcomes.ts';
import type { Mode } from '../../model/cluster/mode.ts';
import { type Claim, type ClaimEvidence, countsMode } from './claim.ts';

/** `mixed`: confirmed in some runs, modes or versions and refuted in others. */
export type ClaimVerdict = 'confirmed' | 'refuted' | 'mixed' | 'inconclusive';

/** The runs of one mode and version for one piece of evidence. */
export type ClaimResult = ReturnType<typeof findEvidence>[number];

export interface DecidedClaim {
  claim: Claim;
  verdict: ClaimVerdict;
  /** Why the verdict is inconclusive or mixed. */
  reason?: string;
  findings: ClaimResult[];
}

export function decideClaim(claim: Claim, results: readonly Result[]): DecidedClaim {
  if (claim.undecidable !== undefined) {
    return { claim, verdict: 'inconclusive', reason: claim.undecidable, findings: [] };
  }
  const findings = claim.evidence.flatMap((evidence) => findEvidence(evidence, results));
  const missing = claim.evidence.filter((evidence) =>
    findings.every((finding) => finding.evidence !== evidence),
  );
  const versions = [...Map.groupBy(findings, versionOf)].map(([version, parts]) => ({
    version,
    mode: parts[0]!.mode,
    verdict: combineVerdicts(parts),
  }));
  const isConclusive = ({ verdict }: { verdict: ClaimVerdict }) => verdict !== 'inconclusive';
  // A version with too few runs does not matter if another version of the same mode has enough.
  const decidedModes = new Set(versions.filter(isConclusive).map(({ mode }) => mode));
  const counted = versions.filter((each) => isConclusive(each) || !decidedModes.has(each.mode));
  if (missing.length > 0 || !counted.every(isConclusive)) {
    const reason = explainInconclusive(missing, findings, counted.filter(isConclusive));
    return { claim, verdict: 'inconclusive', reason, findings };
  }
  const { verdict } = counted[0]!;
  if (counted.some((each) => each.verdict !== verdict)) {
    return { claim, verdict: 'mixed', reason: listVerdicts(counted), findings };
  }
  return { claim, verdict, ...(verdict === 'mixed' && { reason: 'differs from run to run' }), findings };
}

const versionOf = ({ mode, kafkaVersion }: { mode: string; kafkaVersion: string }) =>
  `${mode} ${kafkaVersion}`;

/** One refuted part refutes the claim, even if others are inconclusive. */
function combineVerdicts(parts: readonly ClaimResult[]): ClaimVerdict {
  const order = ['refuted', 'inconclusive', 'mixed', 'confirmed'] as const;
  return order.find((verdict) => parts.some((part) => part.verdict === verdict))!;
}

interface VersionVerdict {
  version: string;
  verdict: ClaimVerdict;
}

const listVerdicts = (versions: readonly VersionVerdict[]): string =>
  versions.map(({ version, verdict }) => `${version} ${verdict}`).join(', ');

function explainInconclusive(
  missing: readonly ClaimEvidence[],
  findings: readonly ClaimResult[],
  decided: readonly VersionVerdict[],
): string {
  const names = [...new Set(missing.map(({ experiment }) => experiment))];
  const undecided = findings.filter(({ verdict }) => verdict === 'inconclusive');
  const counts = undecided.map(({ measured }) => measured.length).filter((count) => count < minRuns);
  const open = undecided.filter(isOpen);
  if (open.length > 0 && names.length === 0) {
    const reasons = open.map(
      (each) => `${decided.length === 0 ? '' : `${versionOf(each)} `}${each.evidence.open}`,
    );
    return [...(decided.length === 0 ? [] : [listVerdicts(decided)]), ...new Set(reasons)].join('; ');
  }
  return [
    names.length === 0 ? [] : `no conclusive run of ${names.join(', ')}`,
    counts.length === 0 ? [] : `only ${Math.min(...counts)} of the ${minRuns} required runs`,
  ]
    .flat()
    .join('; ');
}

/** Whether further runs would not decide it. */
const isOpen = ({ evidence, measured, verdict }: ClaimResult): boolean =>
  evidence.open !== undefined && verdict === 'inconclusive' && measured.length >= minRuns;

function findEvidence(evidence: ClaimEvidence, results: readonly Result[]) {
  const settings = (evidence.at?.set ?? []).join(' ');
  const matching = filterConclusive(results).filter(
    ({ experiment, mode, set = [] }) =>
      mergeExperiment(experiment) === evidence.experiment &&
      set.join(' ') === settings &&
      countsMode(evidence, mode),
  );
  return [...Map.groupBy(matching, versionOf).values()].flatMap((group) => {
    const { mode, kafkaVersion } = group[0]!;
    const checked = group.flatMap(({ run }) => checkRun(run!, evidence) ?? []);
    if (checked.length === 0) return [];
    /** One value for each run; infinite if the event never happened. */
    const measured = checked.map(({ value }) => value);
    /** The number of runs that confirm the claim. */
    const confirming = checked.filter(({ isConfirming }) => isConfirming).length;
    const interval = computeMedianInterval(measured);
    const decided = chooseVerdict(confirming, checked.length);
    const verdict = evidence.open !== undefined && decided !== 'confirmed' ? 'inconclusive' : decided;
    return { evidence, mode, kafkaVersion, measured, confirming, interval, verdict };
  });
}

/** @returns undefined if the run did not measure it, or not precisely enough for the bounds */
function checkRun(run: Run, evidence: ClaimEvidence): { value: number; isConfirming: boolean } | undefined {
  const { measure, atLeast = -Infinity, atMost = Infinity } = evidence;
  const value = getComparableValue(run, measure);
  if (value === null) return undefined;
  const max = getUpperBound(run, measure, value);
  if (value > atMost || max < atLeast) return { value, isConfirming: false };
  if (value < atLeast || max > atMost || (atMost > 0 && atMost < getThresholdMs(run, measure)))
    return undefined;
  return { value, isConfirming: true };
}

function chooseVerdict(confirming: number, runs: number): ClaimVerdict {
  if (runs < minRuns) return 'inconclusive';
  if (confirming === runs) return 'confirmed';
  return confirming === 0 ? 'refuted' : 'mixed';
}

/**
 * Finds the runs that inconclusive claims still need.
 * @param kafkaVersion of the new runs; existing runs of other versions do not count
 */
export function findMissingRuns(decided: readonly DecidedClaim[], kafkaVersion: string) {
  const incomplete = decided
    .filter(({ verdict }) => verdict === 'inconclusive')
    .flatMap(({ claim, findings }) =>
      claim.evidence.flatMap((evidence) => {
        if (findings.some((each) => each.evidence === evidence && isOpen(each))) return [];
        const own = findings.filter(
          (each) => each.evidence === evidence && each.kafkaVersion === kafkaVersion,
        );
        return { evidence, runs: new Map(own.map(({ mode, measured }) => [mode, measured.length])) };
      }),
    )
    .filter(({ runs }) => runs.size === 0 || [...runs.values()].some((count) => count < minRuns));
  const namesOf = (read: (evidence: ClaimEvidence) => string | undefined) =>
    [...new Set(incomplete.flatMap(({ evidence }) => read(evidence) ?? []))].sort();
  return {
    experiments: namesOf(({ experiment, at }) => (at === undefined ? experiment : undefined)),
    /** Names of studies whose sweeps are needed. */
    studies: namesOf(({ at }) => at?.study),
    /** @param n the repeat of the experiment in this mode, from 1 */
    isMissing: (experiment: string, mode: Mode, n: number) =>
      incomplete.some(
        ({ evidence, runs }) =>
          evidence.experiment === experiment &&
          evidence.at === undefined &&
          countsMode(evidence, mode) &&
          n > (runs.get(mode) ?? 0),
      ),
  };
}
