/**
 * Causes in the code that handles a record: what it does with an error of its store, and with an odd record.
 */
import { overlap, type Span } from '../../../model/history/measures/time.ts';
import type { JudgedInput } from '../measure/ledger.ts';
import type { Cause, CauseEvidence } from './cause.ts';

/**
 * Inputs were lost while the store was away. If the service passed them without ever ending, it has ignored
 * an error. If it lost inputs only when it ended, it had committed them too early.
 */
export function findStoreLosses(evidence: CauseEvidence): Cause[] {
  const { storeOutages, interruptions, inputs, isHttp } = evidence;
  // The service is blamed only for inputs that are known to have reached it.
  const lost = evidence.lost.filter(({ isRelayed }) => isRelayed || !isHttp);
  if (storeOutages.length === 0) return [];
  // The service held a lost input at some time before the next input of its partition came out.
  const held = lost.map(({ source, sentNs, offset }): Span => {
    const isLater = (input: JudgedInput): boolean =>
      offset === undefined ? input.sentNs > sentNs : input.offset! > offset;
    const next = inputs.find((input) => input.source === source && input.first && isLater(input));
    return { fromNs: sentNs, toNs: next?.first?.timeNs ?? Infinity };
  });
  const losses = held.filter((span) => storeOutages.some((outage) => overlap(span, outage)));
  const skipped = losses.filter((span) => !interruptions.some((ending) => overlap(span, ending)));
  const first = skipped[0] ?? losses[0];
  const dependencies = storeOutages.find((outage) => first && overlap(first, outage))?.dependencies;
  if (dependencies !== undefined)
    return skipped.length > 0 ? [{ kind: 'swallowed-error', inputs: skipped.length, dependencies }] : [];
  if (skipped.length > 0) return [{ kind: 'swallowed-error', inputs: skipped.length }];
  return losses.length > 0 ? [{ kind: 'commit-before-store', inputs: losses.length }] : [];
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
