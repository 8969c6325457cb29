/**
 * Reads several outputs for each input. Counting them is not enough, because a repeated output would hide a
 * missing one. Comparing them is not either, because a repeated one can have another time or serial number.
 * So the warm-up learns which words tell the outputs of every input apart, such as a line number.
 */
import { mode } from 'd3-array';
import { UsageError } from '../../../../base/errors.ts';
import { pluralize } from '../../../../base/text/words.ts';
import type { RecordFormat, ServiceRecord } from '../records.ts';
import type { ResultReader } from './reader.ts';

const wordPattern = /[\w.:+-]+/g;

export function readOutputsPerInput(format: RecordFormat, expected: number): ResultReader {
  /** Undefined until the warm-up has learned them. */
  let marks: Set<string> | undefined;
  /** Each word has its position, so that line 2 is not confused with a quantity of 2. */
  const listWords = ({ key, value, headers }: ServiceRecord): string[] =>
    Object.entries({ ...headers, key, value }).flatMap(([place, bytes]) => {
      const text = bytes.toString('latin1');
      const plain = format.listIds(text).reduce((rest, id) => rest.replace(id, 'id'), text);
      return (plain.match(wordPattern) ?? []).map((word, index) => `${place} ${index} ${word}`);
    });
  const countEach = (outputs: readonly ServiceRecord[]): number[] =>
    tally(outputs.map((output) => String(listWords(output).filter((word) => marks!.has(word)))))
      .values()
      .toArray();
  const describeUsual = (all: readonly (readonly unknown[])[]): string =>
    `most inputs had ${pluralize(mode(all, ({ length }) => length) ?? 0, 'output')}, but --results says ${expected}`;
  return {
    keepsAll: true,
    findGroups: format.findInOutput,
    listInputs: (number) => [number],
    countCopies(_, outputs) {
      if (outputs.length < expected) return [0];
      if (marks === undefined) return [1];
      const copies = countEach(outputs);
      return [copies.length < expected ? 0 : Math.max(...copies)];
    },
    learn(sample) {
      const all = [...sample.values()];
      // A rebalance can repeat some inputs even before any fault.
      const plain = all.filter(({ length }) => length === expected);
      if (plain.length <= all.length / 2) throw new UsageError(`before any fault, ${describeUsual(all)}`);
      const [first, ...others] = plain.map((outputs) => tally(outputs.flatMap(listWords)));
      const isMark = (word: string): boolean =>
        first!.get(word)! < expected && others.every((other) => other.get(word) === first!.get(word));
      marks = new Set(first!.keys().filter(isMark));
      if (plain.some((outputs) => countEach(outputs).length < expected))
        throw new UsageError(
          `the ${expected} outputs of an input are indistinguishable, so a duplicate could hide a missing one; they need a field that differs among them in the same way for every input, such as a line number or a type`,
        );
    },
    explainSilence: describeUsual,
  };
}

const tally = <T>(items: readonly T[]): Map<T, number> =>
  new Map(
    Array.from(
      Map.groupBy(items, (item) => item),
      ([item, { length }]) => [item, length],
    ),
  );
