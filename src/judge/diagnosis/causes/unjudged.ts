/** A run has no verdict, because it did not start, was disturbed, or measured too roughly. */

import type { Run } from '../../formats/run-json.ts';
import { explainMachineLimit } from '../../numbers/strain.ts';
import { findInexactness, type Inexactness } from '../../verdicts/checks/inexactness.ts';
import type { Explanation } from '../misses.ts';

type Doubt = Inexactness['kind'] | 'not-run' | 'trouble' | 'unmeasured';

const ofBusyMachine: readonly Doubt[] = ['noise', 'saturated', 'stalled'];

export function explainUnjudged(
  run: Run | undefined,
): Explanation<{ doubts: Doubt[]; isMachineBusy: boolean }> {
  const doubts: Doubt[] = run === undefined ? ['not-run'] : [...new Set(listDoubts(run))].sort();
  const isMachineBusy = doubts.some((doubt) => ofBusyMachine.includes(doubt));
  return { evidence: { doubts, isMachineBusy }, key: doubts };
}

function listDoubts(run: Run): Doubt[] {
  const disturbances: Doubt[] = [];
  if (explainMachineLimit(run).length > 0) disturbances.push('saturated');
  if (run.harness.troubles.length > 0) disturbances.push('trouble');
  if (run.harness.noiseBeforeFault.length > 0) disturbances.push('noise');
  if (disturbances.length > 0) return disturbances;
  return run.expectations
    .filter(({ outcome }) => outcome === 'inconclusive')
    .map((each) => (each.measured === null ? 'unmeasured' : findInexactness(run, each).kind));
}
