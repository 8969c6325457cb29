/** What a team has to change. Each cause appears once, however many experiments met it. */

import { programName } from '../../base/program-name.ts';
import { formatDuration, shortenList } from '../../base/text/words.ts';
import type { PatchedFile } from '../../judge/results/patch.ts';
import type { Results } from '../../judge/results/results.ts';
import type { Risk } from '../../judge/results/risks.ts';
import { listMissedRisks } from '../../judge/results/risks.ts';
import type { Run } from '../../judge/results/run-json.ts';
import { toSentence } from '../risks.ts';
import type { SettingChange } from '../timeouts/remedy.ts';
import type { Miss } from './misses.ts';
import { listMisses } from './misses.ts';
import { findPatchedPath, getChangeKey, listSettingLines } from './setting-lines.ts';

export interface AnswerCause {
  kind: Miss['kind'] | 'risk';
  text: string;
  details: string[];
  /** The labels of the rows in which it occurred. */
  labels: string[];
  /** The settings that it needs. The details list them too. */
  changes?: SettingChange[];
  /** Whether the patch has all that it needs. */
  isPatched?: boolean;
}

type LabelledMiss = Miss & { label: string };

interface FailedRow {
  label: string;
  run: Run;
}

const worstFirst: readonly AnswerCause['kind'][] = ['records', 'risk', 'other', 'outage'];

export function collectCauses(
  failed: readonly FailedRow[],
  { assessment, patched = [] }: Pick<Results, 'assessment' | 'patched'>,
): AnswerCause[] {
  const risks = listMissedRisks(assessment);
  const byRisk = Map.groupBy(
    failed
      .flatMap(({ label, run }) => listMisses(run).map((miss) => ({ label, ...miss })))
      .sort((a, b) => b.size - a.size),
    ({ topic }) => (topic === undefined ? undefined : risks.find((risk) => namesTopic(risk, topic))),
  );
  const causes = [
    ...groupMisses(byRisk.get(undefined) ?? []),
    ...risks.map((risk) => toRiskCause(risk, byRisk.get(risk) ?? [], failed, patched)),
  ].sort((a, b) => worstFirst.indexOf(a.kind) - worstFirst.indexOf(b.kind));
  const all = causes.map(({ changes = [] }) => changes);
  return causes.map((cause, i) => ({
    isPatched: all[i]!.length > 0 && all[i]!.every((each) => findPatchedPath(getChangeKey(each), patched)),
    ...cause,
    details: [...cause.details, ...listSettingLines(all[i]!, all.slice(0, i), patched)],
  }));
}

/** A risk with many topics names only some. The reader would not find the others in it. */
const namesTopic = ({ name, problem }: Risk, topic: string): boolean =>
  name === 'too-few-replicas' && problem.split(/[ ,]/).includes(topic);

const listLabels = (misses: readonly LabelledMiss[]): string[] => [
  ...new Set(misses.map(({ label }) => label)),
];

const describeWhere = (misses: readonly LabelledMiss[]): string =>
  `in ${shortenList(listLabels(misses).join(', '), 3)}`;

/** The number of damaged records differs from run to run, and so do the quoted lines of a log. */
const identifyCause = ({ kind, text, details }: Miss): string =>
  kind === 'records'
    ? [text, ...details.filter((each) => !each.endsWith('"'))].join().replaceAll(/\b\d[\d,]*/g, '')
    : text;

/** @param misses the largest first */
function groupMisses(misses: readonly LabelledMiss[]): AnswerCause[] {
  const said = new Set<string>();
  return Array.from(Map.groupBy(misses, identifyCause).values(), (same) => {
    const { kind, text, details, size, isEstimated } = same[0]!;
    const cause = { kind, text, labels: listLabels(same), changes: same.flatMap((miss) => miss.changes) };
    if (kind !== 'outage') return { ...cause, details: [describeWhere(same), ...details] };
    const remarks = new Set(same.flatMap((miss) => miss.details)).difference(said);
    for (const remark of remarks) said.add(remark);
    const outages = `outages of up to ${formatDuration(size)} ${describeWhere(same)}`;
    return {
      ...cause,
      details: [isEstimated ? `once your topics are fixed, expect ${outages}` : outages, ...remarks],
    };
  });
}

function toRiskCause(
  { name, problem, remedy, command }: Risk,
  outages: readonly LabelledMiss[],
  failed: readonly FailedRow[],
  patched: readonly PatchedFile[],
): AnswerCause {
  const path = findPatchedPath(name, patched);
  return {
    kind: 'risk',
    text: problem,
    isPatched: path !== undefined,
    details: [
      `computed from ${path ?? 'your files'} (${name})`,
      ...(outages[0]
        ? [`it stopped your service for up to ${formatDuration(outages[0].size)} ${describeWhere(outages)}`]
        : []),
      toSentence(remedy),
      ...(command === undefined ? [] : [`To see the loss: ${programName} ${command}`]),
    ],
    labels: failed.flatMap(({ label, run }) =>
      run.objectives?.risks?.triggered.includes(name) || listLabels(outages).includes(label) ? label : [],
    ),
  };
}
