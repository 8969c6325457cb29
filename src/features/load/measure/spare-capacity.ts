/** The rule of docs/guides/load.md: what the load leaves of the network, and how long a catch-up takes. */

import type { LoadShape } from '../events.ts';
import { getShareOfBroker } from './samples.ts';

/** Protocol overhead takes the rest of a network's capacity. This was measured with records of 1 KB. */
const usableShare = 0.97;

/** Rates count only the values, but Kafka adds about 10 bytes to each record. */
const getBytesPerValueByte = (recordBytes: number): number => 1 + 10 / recordBytes;

/** How much more of the network a load needs than the same load with records of 1 KB. */
const getWeight = ({ recordBytes }: LoadShape): number =>
  getBytesPerValueByte(recordBytes) / getBytesPerValueByte(1_000);

/** Each record goes from its leader to the followers and to each consumer. */
const countSentCopies = ({ replicationFactor, consumers }: LoadShape): number =>
  replicationFactor - 1 + consumers;

/**
 * A returning broker has to receive its share of the load besides the backlog. And the other brokers, which
 * lead all partitions meanwhile, have to send the whole load.
 */
function getSpareRates(shape: LoadShape): { receiving: number; sending: number } | null {
  const { capacity, replicationThrottle, bytesPerSecond, brokers } = shape;
  if (capacity === null) return null;
  const usable = capacity * usableShare;
  const load = bytesPerSecond * getWeight(shape);
  return {
    receiving: Math.min(usable, replicationThrottle ?? Infinity) - load * getShareOfBroker(shape),
    sending: (brokers - 1) * usable - load * countSentCopies(shape),
  };
}

/** By how many bytes per second a returning broker can gain on the others; null without a known capacity. */
export function getSpareCapacity(shape: LoadShape): number | null {
  const spare = getSpareRates(shape);
  return spare && Math.min(spare.receiving, spare.sending);
}

/**
 * False if the capacity or the throttle leaves nothing to spare, so that a faster test machine would not
 * help.
 */
export const canCatchUp = (shape: LoadShape): boolean => (getSpareCapacity(shape) ?? Infinity) > 0;

/** @param unwrittenBytes the backlog of the producers, which takes the same ways as the load */
export function predictCatchUpMs(
  shape: LoadShape,
  behindBytes: number,
  unwrittenBytes: number,
): number | null {
  const spare = getSpareRates(shape);
  if (spare === null || !canCatchUp(shape)) return null;
  const unwritten = unwrittenBytes * getWeight(shape);
  const toReceive = behindBytes + unwritten * getShareOfBroker(shape);
  const toSend = behindBytes + unwritten * countSentCopies(shape);
  return Math.round(Math.max(toReceive / spare.receiving, toSend / spare.sending) * 1_000);
}
