import { mode, rollup, sum } from 'd3-array';
import { UsageError } from '../../../../base/errors.ts';
import { pluralize, shortenText } from '../../../../base/text/words.ts';
import { isTotal } from '../../result-kinds.ts';
import type { RecordFormat, ServiceRecord } from '../records.ts';
import { countInCount, countInLastValue, countInSum, type KeyInput } from './count-copies.ts';
import { findKey, readTotal } from './read-total.ts';

/**
 * Understands one kind of results. A group is what a result is about: a key, or one input. It has the number
 * of its first input.
 */
interface ResultReader {
  /** Whether a new record of a topic is added to the earlier ones of its group, or replaces them. */
  keepsAll: boolean;
  /** Results of others have no group. */
  findGroups(result: ServiceRecord): number[];
  listInputs(group: number): readonly number[];
  /**
   * @param known the most copies of each input so far
   * @returns how often each input of the group came out
   * @throws UsageError if the results cannot be read
   */
  countCopies(group: number, results: readonly ServiceRecord[], known: readonly number[]): number[];
  /**
   * Learns what results look like without a fault.
   * @throws UsageError if they are not of this kind
   */
  learn?(sample: ReadonlyMap<number, readonly ServiceRecord[]>): void;
  /** Why these results have not completed any input, as a sentence. */
  explainSilence?(results: readonly (readonly ServiceRecord[])[]): string;
}

type GetInput = (number: number) => KeyInput;

export function chooseReader(kind: string, format: RecordFormat, getInput: GetInput): ResultReader {
  if (kind === 'last-per-key') return readLastValues(format, getInput);
  if (isTotal(kind)) return readTotals(format, kind === 'sum-per-key' ? 'sum' : 'count', getInput);
  return readOutputsPerInput(format, Number.parseInt(kind, 10));
}

function readLastValues({ keys, findInOutput }: RecordFormat, getInput: GetInput): ResultReader {
  const listInputs = (group: number): number[] => keys!.findByInput(group)!.inputs;
  return {
    keepsAll: false,
    listInputs,
    findGroups: (result) => [
      ...new Set(findInOutput(result).flatMap((number) => keys!.findByInput(number)?.inputs[0] ?? [])),
    ],
    countCopies(group, results) {
      const named = results.flatMap(findInOutput);
      const inputs = listInputs(group).map(getInput);
      // A row can also keep the id of the input that created it.
      return countInLastValue(inputs, inputs.findLast(({ number }) => named.includes(number))!);
    },
  };
}

function readTotals({ keys }: RecordFormat, kind: 'count' | 'sum', getInput: GetInput): ResultReader {
  const listInputs = (group: number): number[] => keys!.findByInput(group)!.inputs;
  const field = kind === 'count' ? /count/i : /sum|total|balance|amount/i;
  const read = (result: ServiceRecord, key: string): number => {
    const total = result.value.length === 0 ? 0 : readTotal(result, key, field);
    if (total !== undefined) return total;
    const shown = JSON.stringify(shortenText(String(result.value), 100));
    throw new UsageError(
      `cannot tell the ${kind} of the key ${key} in ${shown}; a result must have the key and one other number, or a JSON field named "${kind}"`,
    );
  };
  return {
    keepsAll: false,
    listInputs,
    findGroups: (result) => findKey(result, keys!)?.inputs.slice(0, 1) ?? [],
    countCopies(group, results, known) {
      const { name, inputs } = keys!.findByInput(group)!;
      // A store can have a row for each instance, or for each day.
      const total = sum(results, (result) => read(result, name));
      const none = inputs.map(() => 0);
      if (kind === 'sum') return countInSum(inputs.length, total) ?? none;
      return Number.isInteger(total) && total > 0 ? countInCount(inputs.map(getInput), total, known) : none;
    },
    explainSilence: () =>
      `no key has a ${kind} that fits its inputs; a ${kind} must start at 0, and grow by ${kind === 'sum' ? '{amount}' : '1'} for each input`,
  };
}

const wordPattern = /[\w.:+-]+/g;

/**
 * Reads several outputs for each input. Counting them is not enough, because a repeated output would hide a
 * missing one. Comparing them is not either, because a repeated one can have another time or serial number.
 * So the warm-up learns which words tell the outputs of every input apart, such as a line number.
 */
function readOutputsPerInput(format: RecordFormat, expected: number): ResultReader {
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

const tally = (words: readonly string[]): Map<string, number> =>
  rollup(words, ({ length }) => length, String);
