/** What a number of run.json means. Its schema declares that, so no code has to guess it from the name. */
import { z } from 'zod';
import type { Unit } from '../../../base/text/quantity.ts';
import type { PhaseName } from '../entry.ts';

export interface Traits {
  /** Missing for counts and shares. */
  unit?: Unit;
  /** It is the time until an event, and null means that the event never came. Otherwise null is unknown. */
  isAwaited?: boolean;
  /** The awaited event is a reaction to a fault. */
  needsFault?: boolean;
  /** The awaited event does not come in many healthy runs either. */
  isOptional?: boolean;
  /** The part of run.json without which nobody observes the awaited event. */
  observedBy?: string;
  /** The awaited event is the start of three calm seconds, which are looked for until this phase begins. */
  calmBefore?: PhaseName;
  /** It summarizes the outages of the availability that it belongs to. */
  outages?: 'longest' | 'total';
  /** It counts records, so a slow test machine cannot explain it. */
  countsRecords?: boolean;
  /** It follows from the configuration, so a slow test machine cannot explain it either. */
  isCertain?: boolean;
  /** If it has a limit and is unknown, a run with its feature is inconclusive. */
  isNeededByLimit?: boolean;
  /** It counts errors by name, and an error that did not occur has no entry. */
  countsErrors?: boolean;
}

export const traits = z.registry<Traits>();

/** Returns a copy of a schema whose numbers have these traits, too. */
export function withTraits<Schema extends z.ZodType>(schema: Schema, added: Traits): Schema {
  const copy = schema.clone();
  traits.add(copy, added);
  return copy;
}

/** The paths of all numbers in an object. */
export type NumberPath<T> = {
  [Key in keyof T & string]: NonNullable<T[Key]> extends number
    ? Key
    : NonNullable<T[Key]> extends readonly unknown[] | string | boolean
      ? never
      : `${Key}.${NumberPath<NonNullable<T[Key]>>}`;
}[keyof T & string];
