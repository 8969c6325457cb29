import type { Statements } from '../../extensions/feature.ts';
import { askFeatures } from '../../extensions/installed.ts';
import type { Measure, MeasuredRun } from '../../numbers/measures.ts';
import { listLimits } from '../objectives/limits.ts';

/** What the features of a run add to the verdict of `upgrade` and `watch`. */
export function checkFeatureResults(run: MeasuredRun): Required<Statements> {
  const limits = listLimits(run);
  const all = askFeatures(run, ({ statements }, result, name) =>
    statements?.(result, run, (field) => limits.has(`${name}.${field}` as Measure)),
  );
  return {
    safety: all.flatMap(({ safety = [] }) => safety),
    performance: all.flatMap(({ performance = [] }) => performance),
  };
}
