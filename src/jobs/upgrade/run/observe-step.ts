/** Asks the judge after a step whether a busy machine has spoiled its measurement. */

import type { StepContext } from '../../../runner/steps/step.ts';
import { needsRepetition } from '../checks/repetitions.ts';

export interface ObservedStep {
  /** Call it when the action of the step is recorded. */
  needsRepetition(): Promise<boolean>;
  /** Waits until the clients work and the machine has free CPUs, so that the next attempt is better. */
  waitForCalm(): Promise<void>;
}

/** @returns undefined in an experiment, and during a fault, which a repetition would not have */
export function observeStep({ interim, facts, faults, emit, signal }: StepContext): ObservedStep | undefined {
  if (interim === undefined || facts?.upgrade === undefined || faults.any()) return undefined;
  const { maxOutageMs, maxReadOutageMs = Infinity, maxGroupWaitMs = Infinity } = facts.upgrade;
  // The gaps of the interim are rough, but spare nearly all steps the evaluation.
  const suspiciousMs = Math.min(maxOutageMs, maxReadOutageMs, maxGroupWaitMs) / 2;
  interim.takeLongestGapMs();
  return {
    async needsRepetition() {
      await interim.waitForClients(suspiciousMs, signal);
      if (interim.takeLongestGapMs() < suspiciousMs) return false;
      return await interim.evaluate().then(needsRepetition, ({ message }: Error) => {
        emit({ kind: 'note', what: `could not check whether the last step was disturbed: ${message}` });
        return false;
      });
    },
    async waitForCalm() {
      await interim.waitForFreeCpus(signal);
      await interim.waitForClients(0, signal);
    },
  };
}
