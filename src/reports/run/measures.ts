/** All measures of a run, with their names for expectations. A new measure appears here by itself. */

import type { Row } from '../../base/document/blocks.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { formatMeasure } from '../../judge/numbers/format-measure.ts';
import { listValues } from '../../judge/numbers/measures.ts';

/**
 * One row for each part of run.json: `replication` with "isrShrinks 3, leaderChanges 1". Measures that are 0
 * are left out.
 */
export function listMeasures(run: Run): Row[] {
  const values = listValues(run).filter(({ value }) => value !== 0);
  const byPart = Map.groupBy(values, ({ measure }) => measure.split('.')[0]!);
  return [...byPart].map(([part, measured]) => [
    part,
    measured
      .map(({ measure, value }) =>
        `${measure.slice(part.length + 1)} ${formatMeasure(measure, value)}`.trim(),
      )
      .join(', '),
  ]);
}
