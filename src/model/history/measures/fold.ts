/**
 * A measure reads a history once, entry by entry in order of time, and then returns its result. So all
 * measures share one pass over the file, and none keeps the whole history in memory.
 */
import type { Entry, Event, EventOf } from '../entry.ts';

export interface Fold<T> {
  add(entry: Entry): void;
  result(): T;
  /** Most entries are operations, and most folds ignore them. With this flag, they are not even called. */
  readsOnlyEvents?: boolean | undefined;
}

/** Gives each entry to all folds, in their order. The result has theirs under the same names. */
export function combineFolds<T>(folds: { [Name in keyof T]: Fold<T[Name]> }): Fold<T> {
  const named = Object.entries<Fold<unknown>>(folds);
  const all = named.map(([, fold]) => fold);
  const ofOperations = all.filter(({ readsOnlyEvents }) => !readsOnlyEvents);
  return {
    readsOnlyEvents: ofOperations.length === 0,
    add(entry) {
      for (const fold of entry.type === 'event' ? all : ofOperations) fold.add(entry);
    },
    result: () => Object.fromEntries(named.map(([name, fold]) => [name, fold.result()])) as T,
  };
}

/** The same for folds whose names are known only at run time. */
export const combineNamed = <T>(folds: [name: string, fold: Fold<T>][]): Fold<Record<string, T>> =>
  combineFolds<Record<string, T>>(Object.fromEntries(folds));

export function mapResult<T, U>(fold: Fold<T>, map: (result: T) => U): Fold<U> {
  return { readsOnlyEvents: fold.readsOnlyEvents, add: fold.add, result: () => map(fold.result()) };
}

export function filterEntries<T>(fold: Fold<T>, isVisible: (entry: Entry) => boolean): Fold<T> {
  return {
    readsOnlyEvents: fold.readsOnlyEvents,
    add(entry) {
      if (isVisible(entry)) fold.add(entry);
    },
    result: fold.result,
  };
}

export function listEvents<Kind extends Event['kind']>(kind: Kind): Fold<EventOf<Kind>[]> {
  const events: EventOf<Kind>[] = [];
  return {
    readsOnlyEvents: true,
    add(entry) {
      if (entry.type === 'event' && entry.kind === kind) events.push(entry as EventOf<Kind>);
    },
    result: () => events,
  };
}
