/** Which outlets have the damage: a table with a unique key can be intact while a topic has duplicates. */
import type { JudgedInput } from './ledger.ts';

export function findDuplicatingOutlets(inputs: readonly JudgedInput[]): string[] {
  const repeated = inputs.flatMap(({ copies, outlets = [] }) =>
    copies > 1 ? outlets.filter((outlet, index) => outlets.indexOf(outlet) < index) : [],
  );
  return [...new Set(repeated)].sort();
}

/** @param together the outlets that each input must reach */
export const findLosingOutlets = (lost: readonly JudgedInput[], together: readonly string[]): string[] =>
  together.filter((outlet) => lost.some(({ outlets }) => !outlets?.includes(outlet)));
