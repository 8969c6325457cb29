/** Causes in the code that handles a record: what it does with an error of its store, and with an odd record. */
import { nsPerMs } from '../../../model/history/measures/time.ts';
import type { Cause, CauseEvidence } from './cause.ts';
import type { JudgedInput } from './ledger.ts';

/** An outage begins before its proof, and a service is a little behind its input. */
const leadNs = 5_000 * nsPerMs;

/**
 * Inputs were lost while the store was away. If the service passed them without ever ending, it has ignored
 * an error. If it lost inputs only when it ended, it had committed them too early.
 */
export function findStoreLosses(evidence: CauseEvidence): Cause[] {
  const { storeOutages, interruptions, inputs, isHttp } = evidence;
  // The service is blamed only for inputs that are known to have reached it.
  const lost = evidence.lost.filter(({ isRelayed }) => isRelayed || !isHttp);
  const losses = storeOutages.flatMap(({ fromNs, toNs }) => {
    const { length } = lost.filter(({ sentNs }) => sentNs > fromNs - leadNs && sentNs < toNs);
    const resumedNs = inputs.find(({ sentNs, first }) => sentNs > toNs && first)?.first?.timeNs ?? Infinity;
    const hasEnded = interruptions.some((each) => each.toNs > fromNs - leadNs && each.fromNs < resumedNs);
    return length === 0 ? [] : { inputs: length, hasEnded };
  });
  const loss = losses.find(({ hasEnded }) => !hasEnded) ?? losses[0];
  if (loss === undefined) return [];
  return [{ kind: loss.hasEnded ? 'commit-before-store' : 'swallowed-error', inputs: loss.inputs }];
}

/** Nothing came out behind an invalid record, or its neighbours were lost with it. */
export function findInvalidRecords({
  oddInputs,
  inputs,
  lost,
  isStuck,
  interruptions,
}: CauseEvidence): Cause[] {
  return oddInputs.flatMap(({ oddity, source, offset, timeNs }): Cause[] => {
    const own = inputs.filter((input) => input.source === source);
    const isPassed = own.some((input) => input.offset! > offset && input.copies > 0);
    const isNeighbour = (input: JudgedInput): boolean =>
      input.source === source && Math.abs(input.offset! - offset) === 1;
    if (oddity !== 'invalid' || !((isStuck && !isPassed) || lost.some(isNeighbour))) return [];
    const exits = interruptions.filter(({ by, toNs }) => by === 'exit' && toNs > timeNs).length;
    return [{ kind: 'invalid-record', source, offset, exits }];
  });
}

/** Kafka's transactions cover neither a store nor a record that is in the topic twice. */
export function findRepeatedWrites({ oddInputs, hasStore, inputs }: CauseEvidence): Cause[] {
  const { length } = inputs.filter(({ copies }) => copies > 1);
  const needsIdempotence = hasStore || oddInputs.some(({ oddity }) => oddity === 'repeated');
  return needsIdempotence && length > 0 ? [{ kind: 'not-idempotent', inputs: length }] : [];
}
