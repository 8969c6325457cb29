import type { Statements } from '../../features/feature.ts';
import { askFeatures } from '../features.ts';
import type { MeasuredRun } from '../measures.ts';

/** What the features of a run add to the verdict of `upgrade` and `watch`. */
export function checkFeatureResults(run: MeasuredRun, maxOutageMs: number): Required<Statements> {
  const all = askFeatures(run, ({ statements }, result) => statements?.(result, run, { maxOutageMs }));
  return {
    safety: all.flatMap(({ safety = [] }) => safety),
    performance: all.flatMap(({ performance = [] }) => performance),
  };
}
