/** No rule knows more than the miss itself. */

import type { Doubt as ExpectationDoubt } from '../../formats/doubt.ts';
import type { Run } from '../../formats/run-json.ts';
import { explainMachineLimit } from '../../numbers/strain.ts';
import { getDoubt, getRemedy, ofBusyMachine } from '../../verdicts/checks/explain-doubt.ts';
import { identifyExpectation } from '../../verdicts/expectations.ts';
import { type MissRule, ofExpectation, ofOutage } from '../misses.ts';
import { isKafkaOutage } from './kafka-outage.ts';

export const unexplainedOutage = ofOutage<null>({
  find: (miss) => ({ evidence: null, ...(isKafkaOutage(miss) && { isOfKafka: true }) }),
  word: () => ({ evidence: ['the cause is unknown; report.html shows the timeline'] }),
});

/** The evidence is its position among the expectations of the run. */
export const unmetExpectation = ofExpectation<{ position: number }>({
  find: ({ run, expectation }) => ({
    evidence: { position: run.expectations.indexOf(expectation) },
    key: [identifyExpectation(expectation, run) ?? expectation.name],
  }),
  word: () => ({}),
});

type Doubt = ExpectationDoubt['kind'] | 'not-run' | 'trouble';

/** A run has no verdict, because it did not start, was disturbed, or measured too roughly. */
export const unjudged: MissRule<{ doubts: Doubt[]; isMachineBusy: boolean }, Run | undefined> = {
  find(run) {
    const doubts: Doubt[] = run === undefined ? ['not-run'] : [...new Set(listDoubts(run))].sort();
    const isMachineBusy = doubts.some((doubt) => ofBusyMachine.some((kind) => kind === doubt));
    return { evidence: { doubts, isMachineBusy }, key: doubts };
  },
  word({ evidence: { doubts } }, { run }) {
    // The reason of a trouble says what to do.
    const kind = doubts.find((each) => each !== 'not-run' && each !== 'trouble');
    return { action: run && kind && getRemedy(run, kind) };
  },
};

function listDoubts(run: Run): Doubt[] {
  const disturbances: Doubt[] = [];
  if (explainMachineLimit(run).length > 0) disturbances.push('saturated');
  if (run.harness.troubles.length > 0) disturbances.push('trouble');
  if (run.harness.noiseBeforeFault.length > 0) disturbances.push('noise');
  if (disturbances.length > 0) return disturbances;
  return run.expectations
    .filter(({ outcome }) => outcome === 'inconclusive')
    .map((each) => getDoubt(run, each).kind);
}
