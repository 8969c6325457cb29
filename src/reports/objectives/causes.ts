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
import { findPatchedPath, listSettingLines } from './setting-lines.ts';

export interface AnswerCause {
  kind: Miss['kind'] | 'risk';
  text: string;
  details: string[];
  /** The labels of the rows in which it occurred. */
  labels: string[];
  /** The timeouts that it needs. The details list them too. */
  changes?: SettingChange[];
}

interface FailedRow {
  label: string;
  run: Run;
}

const worstFirst: readonly AnswerCause['kind'][] = ['records', 'risk', 'other', 'outage'];

export function collectCauses(
  failed: readonly FailedRow[],
  { assessment, patched = [] }: Pick<Results, 'assessment' | 'patched'>,
): AnswerCause[] {
  const causes = [
    ...groupMisses(failed),
    ...listMissedRisks(assessment).map((risk) => toRiskCause(risk, failed, patched)),
  ].sort((a, b) => worstFirst.indexOf(a.kind) - worstFirst.indexOf(b.kind));
  const all = causes.map(({ changes = [] }) => changes);
  return causes.map((cause, i) => ({
    ...cause,
    details: [...cause.details, ...listSettingLines(all[i]!, all.slice(0, i), patched)],
  }));
}

function groupMisses(failed: readonly FailedRow[]): AnswerCause[] {
  const misses = failed
    .flatMap(({ label, run }) => listMisses(run).map((miss) => ({ label, ...miss })))
    .sort((a, b) => b.size - a.size);
  // The number of damaged records differs from run to run.
  const byCause = Map.groupBy(misses, ({ kind, text, details }) =>
    kind === 'records' ? [text, ...details].join().replaceAll(/\b\d[\d,]*/g, '') : text,
  );
  const said = new Set<string>();
  return Array.from(byCause.values(), (same) => {
    const { kind, text, details, size } = same[0]!;
    const labels = [...new Set(same.map(({ label }) => label))];
    const where = shortenList(labels.join(', '), 3);
    if (kind !== 'outage') return { kind, text, labels, details: [`in ${where}`, ...details] };
    const remarks = new Set(same.flatMap((miss) => miss.details)).difference(said);
    for (const remark of remarks) said.add(remark);
    const changes = same.flatMap((miss) => miss.changes);
    return {
      kind,
      text,
      labels,
      changes,
      details: [`outages of up to ${formatDuration(size)} in ${where}`, ...remarks],
    };
  });
}

function toRiskCause(
  { name, problem, remedy, command }: Risk,
  failed: readonly FailedRow[],
  patched: readonly PatchedFile[],
): AnswerCause {
  const path = findPatchedPath(name, patched);
  return {
    kind: 'risk',
    text: problem,
    details: [
      `computed from ${path ?? 'your files'} (${name})`,
      toSentence(remedy),
      ...(command === undefined ? [] : [`To see the loss: ${programName} ${command}`]),
    ],
    labels: failed.flatMap(({ label, run }) =>
      run.objectives?.risks?.triggered.includes(name) ? label : [],
    ),
  };
}
