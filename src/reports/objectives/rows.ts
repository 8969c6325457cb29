/** The table of a night: a row for each experiment, with the figures of its worst run. */
import { formatCount, formatKnown, shortenList } from '../../base/text/words.ts';
import type { ComparedFolders } from '../../judge/analysis/compare/compare.ts';
import { listExcludedRuns } from '../../judge/analysis/compare/improvements.ts';
import type { DiagnosedExperiment, Diagnosis } from '../../judge/diagnosis/diagnose.ts';
import { findForcedOutage, findPartyOutage, type PartyOutage } from '../../judge/diagnosis/party-outage.ts';
import type { Party } from '../../judge/extensions/feature.ts';
import { hasLeftCluster } from '../../judge/extensions/installed.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { getValue } from '../../judge/numbers/measures.ts';
import { explainDoubt, getDoubt } from '../../judge/verdicts/checks/explain-doubt.ts';
import { isKafkaAcceptedImplicitly } from '../../judge/verdicts/objectives/acceptances.ts';
import { expectLimits } from '../../judge/verdicts/objectives/expectations.ts';
import { formatTime } from '../../model/history/measures/outages.ts';
import {
  countErrorsPerRun,
  describeStartInOutages,
  formatErrors,
  formatRecovery,
  listRemarks,
} from '../impact/figures.ts';
import { describeOutcome, labelRun } from './causes.ts';

export interface AnswerRow extends Pick<DiagnosedExperiment, 'experiment' | 'index' | 'outcome' | 'causes'> {
  label: string;
  /** It passed only because the team accepts a weakness. */
  isAccepted: boolean;
  outages: string[];
  /** The same with their numbers; null where nothing was judged. */
  bars: (OutageBar | null)[];
  recovery: string;
  /** The most frequent errors of producers. */
  errors: string;
  /** What the outages do not show, such as a higher latency. */
  remarks: string[];
  /** The number of lost records, or "?". Missing in all rows if no run lost any. */
  lost?: string;
  /** Without those that are among the causes of the answer. */
  reasons: string[];
  /** Such as "see 1, 3"; empty if it passed. */
  reference: string;
}

export interface OutageBar extends PartyOutage {
  /** "9.7 s", "< 2 s", or "17.0 s ?" if its check was inconclusive. */
  text: string;
  /** The same outage in earlier runs, the oldest first. */
  earlier?: OutageBar[];
}

/** @param results the final attempts */
export function listRows(
  diagnosis: Diagnosis,
  results: readonly Result[],
  compared: ComparedFolders | undefined,
): AnswerRow[] {
  const hasLosses = diagnosis.experiments.some(({ lost }) => lost);
  return diagnosis.experiments.map((diagnosed) => {
    const { experiment, index, outcome, causes, accepted, outages } = diagnosed;
    const worst = results.find((each) => each.index === index)!;
    const runs = worst.run ? [worst.run] : [];
    const probed = runs.filter((run) => !hasLeftCluster(run));
    const earlierRuns = compared && listEarlierRuns(worst, compared);
    const bars = diagnosis.parties.map((party) => {
      const outage = outages.find((each) => each.party === party);
      const earlier = earlierRuns?.flatMap((run) => findOutageBar(run, party) ?? []);
      return outage ? { ...toBar(outage), ...(earlier && { earlier }) } : null;
    });
    const numbers = diagnosis.causes.flatMap(({ id }, i) => (causes.includes(id) ? i + 1 : []));
    return {
      experiment,
      index,
      outcome,
      causes,
      label: labelRun(worst, results),
      isAccepted: outcome === 'passed' && accepted.length > 0,
      outages: bars.map((bar, i) => bar?.text ?? formatForcedOutage(runs, diagnosis.parties[i]!)),
      bars,
      recovery: formatRecovery(probed)?.median ?? '–',
      errors: probed.length === 0 ? '–' : formatErrors(countErrorsPerRun(probed), 2),
      remarks: [
        describeUnavailable(probed) ?? [],
        describeStartInOutages(probed) ?? [],
        listRemarks(runs, probed),
      ].flat(),
      ...(hasLosses && { lost: formatKnown(diagnosed.lost, formatCount, '?') }),
      reasons: listReasons(diagnosed, worst),
      reference: numbers.length === 0 ? '' : `see ${numbers.join(', ')}`,
    };
  });
}

/** Marks an outage that no limit applies to. */
const forcedSign = '*';

export const explainForced = (rows: readonly AnswerRow[]): string[] =>
  rows.some(({ outages }) => outages.some((text) => text.endsWith(forcedSign)))
    ? [`${forcedSign} The experiment forces this outage, so no limit applies.`]
    : [];

function formatForcedOutage(runs: readonly Run[], party: Party): string {
  const outage = findForcedOutage(runs, party);
  return outage === null ? '–' : `${toBar(outage).text}${forcedSign}`;
}

/** Kafka's column has its longest outage, which readers take for one of writes and reads. */
function describeUnavailable(runs: readonly Run[]): string | undefined {
  const names = { produce: 'writes', consume: 'reads', admin: 'admin requests' } as const;
  const [only, ...others] = (['produce', 'consume', 'admin'] as const).filter((activity) =>
    runs.some((run) => run[activity]?.longestMs),
  );
  const hasOtherOutage = runs.some((run) => getValue(run, 'topics.longestOutageMs'));
  if (only === undefined || others.length > 0 || (only !== 'produce' && hasOtherOutage)) return undefined;
  return `Kafka was unavailable only for ${names[only]}`;
}

export function findOutageBar(run: Run, party: Party): OutageBar | null {
  const outage = findPartyOutage([run], party);
  return outage && toBar(outage);
}

function toBar(outage: PartyOutage): OutageBar {
  const { ms, noticeableMs, isOngoing: ongoing, outcome } = outage;
  if (ms === null) return { ...outage, text: 'unknown' };
  const text = ms < noticeableMs && !ongoing ? `< ${noticeableMs / 1_000} s` : formatTime({ ms, ongoing });
  return { ...outage, text: outcome === 'inconclusive' ? `${text} ?` : text };
}

function listEarlierRuns({ run }: Result, compared: ComparedFolders): Run[] | undefined {
  const own = run && [...compared.cells, ...compared.newCells].find(({ cell }) => cell.head.includes(run));
  // Without a baseline, the gate says that it has nothing to compare with.
  if (!own?.cell.base.length) return undefined;
  return [...own.cell.base, ...listExcludedRuns(compared, own.cell)];
}

function listReasons(diagnosed: DiagnosedExperiment, worst: Result): string[] {
  const { outcome, causes, runs, passedRuns, accepted, isWorse } = diagnosed;
  const { run } = worst;
  return [
    outcome !== 'passed' && causes.length === 0 && describeOutcome(worst),
    outcome !== 'passed' && passedRuns > 0 && `${passedRuns} of ${runs} runs passed`,
    ...accepted.map(({ why }) => `accepted: ${why}`),
    ...(run?.outcome === 'failed' ? describeOpenChecks(run) : []),
    run &&
      isKafkaAcceptedImplicitly(run) &&
      'Kafka itself needed the accepted limit; to exclude Kafka, add "of: [clients, service]" to the entry',
    isWorse && 'worse than before',
  ].filter((reason) => typeof reason === 'string');
}

/** A failed run can have inconclusive checks too. */
function describeOpenChecks(run: Run): string[] {
  const labels = new Map<unknown, string>(expectLimits(run).map(({ measure, name }) => [measure, name]));
  const byReason = Map.groupBy(
    run.expectations.filter(({ outcome }) => outcome === 'inconclusive'),
    (each) => explainDoubt(run, getDoubt(run, each)),
  );
  return Array.from(byReason, ([reason, same]) => {
    const names = same.map(({ measure, name }) => labels.get(measure) ?? name);
    const subject = names.length === 1 ? 'another check is' : 'other checks are';
    return `${subject} inconclusive, because ${reason}: ${shortenList(names.join(', '), 3)}`;
  });
}
