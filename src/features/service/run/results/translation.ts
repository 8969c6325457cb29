/**
 * Translates results that are not one for each input into the two facts that everything else works with: an
 * input came out, or it came out again. Unlike a plain output, such a result can also go back.
 */
import { UsageError } from '../../../../base/errors.ts';
import { formatCount, pluralize } from '../../../../base/text/words.ts';
import { describeResults, isTotal } from '../../result-kinds.ts';
import type { Input } from '../inputs.ts';
import type { RecordFormat, ServiceRecord } from '../records.ts';
import type { OnResult, Position } from '../sink.ts';
import type { KeyInput } from './count-copies.ts';
import { chooseReader } from './readers.ts';

interface TranslationListener {
  /** The input came out, for the first time or again. */
  onCopy(number: number, result: ServiceRecord, position: Position): void;
  /** An input that had come out is missing again, or has returned after that. */
  onChange(number: number, isMissing: boolean): void;
}

interface Group {
  results: readonly ServiceRecord[];
  position: Position;
  /** For each input, what the results show now, and the most that they have ever shown. */
  copies: number[];
  mostCopies: number[];
  /** Whether a new result has dropped an input. */
  hasGoneBack: boolean;
}

/** Each copy is an event of the history, and a wrong total can be any number. */
const maxCopies = 100;

export type Translation = ReturnType<typeof translateResults>;

export function translateResults(kind: string, format: RecordFormat, listener: TranslationListener) {
  const inputs = new Map<number, KeyInput>();
  const groups = new Map<number, Group>();
  let nextNumber = 0;
  /** The service gets no input with any other number. */
  const getInput = (number: number): KeyInput =>
    inputs.get(number) ?? { number, source: '', outcome: 'fail' };
  const reader = chooseReader(kind, format, getInput);
  const findGroup = (number: number): number => format.keys?.findByInput(number)?.inputs[0] ?? number;

  /** @returns whether an input that the results had included is missing now */
  const update = (id: number): boolean => {
    const group = groups.get(id);
    if (group === undefined) return false;
    const numbers = reader.listInputs(id);
    const known = numbers.map((_, index) => group.mostCopies[index] ?? 0);
    const before = group.copies;
    group.copies = reader.countCopies(id, group.results, known);
    group.mostCopies = group.copies.map((copies, index) => Math.max(copies, known[index]!));
    for (const [index, number] of numbers.entries()) {
      const copies = group.copies[index]!;
      if (known[index]! > 0 && (copies === 0) !== !before[index]) listener.onChange(number, copies === 0);
      for (let copy = known[index]!; copy < Math.min(copies, maxCopies); copy++)
        listener.onCopy(number, group.results.at(-1)!, group.position);
    }
    return before.some((copies, index) => copies > 0 && group.copies[index] === 0);
  };
  /** @param results all that the group has now */
  const replace = (id: number, results: readonly ServiceRecord[], position: Position): void => {
    const group = groups.get(id) ?? { results, position, copies: [], mostCopies: [], hasGoneBack: false };
    const previous = groups.get(id)?.results;
    groups.set(id, Object.assign(group, { results, position }));
    try {
      if (update(id)) group.hasGoneBack = true;
    } catch (error) {
      // The outcome of an input would run into the same error again.
      if (previous === undefined) groups.delete(id);
      else group.results = previous;
      // An odd record has a key of its own, and may leave any result.
      if (reader.listInputs(id).some((number) => inputs.has(number))) throw error;
    }
  };
  const append = (earlier: readonly ServiceRecord[] = [], result: ServiceRecord): ServiceRecord[] =>
    reader.keepsAll ? [...earlier, result] : [result];
  const change = (number: number, changes: Partial<KeyInput>): void => {
    if (!inputs.has(number)) return;
    Object.assign(getInput(number), changes);
    update(findGroup(number));
  };
  return {
    findGroups: reader.findGroups,
    listInputs: reader.listInputs,
    replace,
    /** For a record of a topic. @returns false if it is about no input */
    add(result: ServiceRecord, position: Position): boolean {
      const ids = reader.findGroups(result);
      for (const id of ids) replace(id, append(groups.get(id)?.results, result), position);
      return ids.length > 0;
    },
    /** Takes the groups of these inputs from a second reading of the topic. */
    async readAgain(numbers: readonly number[], read: (onResult: OnResult) => Promise<void>): Promise<void> {
      const wanted = new Set(numbers.map(findGroup));
      const found = new Map<number, [ServiceRecord[], Position]>();
      await read((result, position) => {
        for (const id of reader.findGroups(result).filter((each) => wanted.has(each)))
          found.set(id, [append(found.get(id)?.[0], result), position]);
      });
      for (const [id, [results, position]] of found) replace(id, results, position);
    },
    send({ number, role, source }: Pick<Input, 'number' | 'role' | 'source'>): void {
      nextNumber = number + 1;
      if (role !== 'left-out') inputs.set(number, { number, source });
    },
    settle: ({ number, outcome, offset }: Input): void =>
      change(number, { outcome, offset, settledBefore: nextNumber }),
    /** The result of its key may include this input or not, and at any time. */
    excuse: (number: number): void => change(number, { outcome: 'unknown', offset: undefined }),
    /** These inputs, and the others of their keys. */
    listRelated: (numbers: readonly number[]): number[] => numbers.map(findGroup).flatMap(reader.listInputs),
    /** The acknowledged inputs that are missing from a result that has gone back. */
    listOverwritten: (): number[] =>
      [...groups].flatMap(([id, { copies, mostCopies, hasGoneBack }]) =>
        reader
          .listInputs(id)
          .filter((_, index) => !copies[index] && (hasGoneBack || mostCopies[index]))
          .filter((number) => getInput(number).outcome === 'ok'),
      ),
    /** @throws UsageError if the results of these inputs are not of the stated kind */
    learn(sample: readonly number[]): void {
      const own = [...new Set(sample.map(findGroup))].filter((id) => groups.has(id));
      reader.learn?.(new Map(own.map((id) => [id, groups.get(id)!.results])));
      for (const id of groups.keys()) update(id);
      const { length } = own.filter((id) => groups.get(id)!.copies.some((copies) => copies > 1));
      if (isTotal(kind) && length > own.length / 2)
        throw new UsageError(
          `before any fault, the results of ${formatCount(length)} of ${pluralize(own.length, 'key')} were too high; check that they are ${describeResults(kind)}, in the unit of the inputs`,
        );
    },
    /** A sentence if there are results, but they include no input. */
    explainSilence: (): string | undefined =>
      groups.size > 0
        ? reader.explainSilence?.([...groups.values()].map(({ results }) => results))
        : undefined,
  };
}
