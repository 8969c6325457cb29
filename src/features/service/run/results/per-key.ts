import { sum } from 'd3-array';
import { UsageError } from '../../../../base/errors.ts';
import { shortenText } from '../../../../base/text/words.ts';
import type { RecordFormat, ServiceRecord } from '../records.ts';
import { countInCount, countInLastValue, countInSum, type KeyInput } from './count-copies.ts';
import { findKey, readTotal } from './read-total.ts';
import type { ResultReader } from './reader.ts';

export type GetInput = (number: number) => KeyInput;

export function readLastValues({ keys, findInOutput }: RecordFormat, getInput: GetInput): ResultReader {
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

export function readTotals({ keys }: RecordFormat, kind: 'count' | 'sum', getInput: GetInput): ResultReader {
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
