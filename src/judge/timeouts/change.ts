/** One line of the advice. */
import type { Setting } from './situation.ts';

/**
 * What a change needs in order to be safe:
 * - `pause`: the longest pause is known.
 * - `acks`: a further leader election loses no acknowledged record.
 * - `min-isr`: after the ISR has shrunk, a write still reaches two replicas, and still succeeds.
 * - `idempotence`: a write that has timed out can be repeated.
 * - `retries`: the number of retries can be raised without changing the order of records.
 */
export type Need = 'pause' | 'acks' | 'min-isr' | 'idempotence' | 'retries';

export interface Effect {
  gain: string;
  cost: string;
}

export interface Change extends Setting, Effect {
  value: number;
  needs?: readonly Need[] | undefined;
  /** It makes other changes safe, and is of no use without them. */
  isSafeguard?: true;
  /** Those that get a setting of topics, as a phrase. */
  topics?: string;
  /** The harm that no file or request can rule out. The team must read this first. */
  risk?: string | undefined;
}
