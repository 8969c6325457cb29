/** What a team has to change. Each cause appears once, however many experiments met it. */
import { formatDuration, shortenList } from '../../base/text/words.ts';
import type { Run } from '../../judge/results/run-json.ts';
import type { Miss } from './misses.ts';
import { listMisses } from './misses.ts';

export interface AnswerCause {
  kind: Miss['kind'];
  text: string;
  details: string[];
  /** The labels of the rows in which it occurred. */
  labels: string[];
}

const worstFirst: readonly Miss['kind'][] = ['records', 'other', 'outage'];

export function collectCauses(failed: readonly { label: string; run: Run }[]): AnswerCause[] {
  const misses = failed
    .flatMap(({ label, run }) => listMisses(run).map((miss) => ({ label, ...miss })))
    .sort((a, b) => worstFirst.indexOf(a.kind) - worstFirst.indexOf(b.kind) || b.size - a.size);
  // The number of damaged records differs from run to run.
  const byCause = Map.groupBy(misses, ({ kind, text, details }) =>
    kind === 'records' ? [text, ...details].join().replaceAll(/\b\d[\d,]*/g, '') : text,
  );
  return Array.from(byCause.values(), (same) => {
    const { kind, text, details, size } = same[0]!;
    const labels = [...new Set(same.map(({ label }) => label))];
    const where = kind === 'outage' ? `outages of up to ${formatDuration(size)} in` : 'in';
    return { kind, text, details: [...details, `${where} ${shortenList(labels.join(', '), 3)}`], labels };
  });
}
