/** Which sinks have the damage: a table with a unique key can be intact while a topic has duplicates. */
import type { JudgedInput } from './ledger.ts';

export function findDuplicatingSinks(inputs: readonly JudgedInput[]): string[] {
  const repeated = inputs.flatMap(({ copies, sinks = [] }) =>
    copies > 1 ? sinks.filter((sink, index) => sinks.indexOf(sink) < index) : [],
  );
  return [...new Set(repeated)].sort();
}

/** @param together the sinks that each input must reach */
export const findLosingSinks = (lost: readonly JudgedInput[], together: readonly string[]): string[] =>
  together.filter((sink) => lost.some(({ sinks }) => !sinks?.includes(sink)));
