/**
 * What the outputs of a service look like without a fault. The warm-up learns it, and later outputs are
 * compared with it.
 */
import { crc32 } from 'node:zlib';
import { formatCount, pluralize } from '../../../base/text/words.ts';
import type { OutputDefect } from '../events.ts';
import type { IdPlace, ServiceRecord } from './records.ts';

/** Equal copies of fewer inputs are duplicates, and are judged as such. */
const shareOfFanOut = 0.9;

export function trackShape() {
  const outputs = new Map<number, { checksum: number; hasOtherIds: boolean }[]>();
  const places = new Set<IdPlace | undefined>();
  let hasEmptyValues = false;
  let isLearning = true;
  const findDefect = ({ value }: ServiceRecord, place: IdPlace): OutputDefect | undefined => {
    if (value.length === 0 && !hasEmptyValues) return 'empty-value';
    if (place === 'value' || places.has(place) || places.has('headers')) return undefined;
    return places.has('key') ? 'no-id-in-key' : 'no-id-in-value';
  };
  return {
    /**
     * Learns from an output, or compares it with what was learned.
     * @param numbers of the inputs for which it stands
     * @param place undefined if the user's function finds the id, and so decides alone which records count
     */
    inspect(
      output: ServiceRecord,
      numbers: readonly number[],
      place: IdPlace | undefined,
    ): OutputDefect | undefined {
      if (!isLearning) return place && findDefect(output, place);
      places.add(place);
      hasEmptyValues ||= output.value.length === 0;
      const seen = { checksum: crc32(output.value, crc32(output.key)), hasOtherIds: numbers.length > 1 };
      for (const number of numbers) outputs.getOrInsert(number, []).push(seen);
      return undefined;
    },
    /** Those of these inputs that have not come out while it learned. */
    listMissing: (numbers: readonly number[]): number[] => numbers.filter((number) => !outputs.has(number)),
    /** A sentence for the user if the service writes several outputs for these inputs by design. */
    describeFanOut(numbers: readonly number[]): string | undefined {
      const repeated = numbers.map((number) => outputs.get(number) ?? []).filter(({ length }) => length > 1);
      const doDiffer = repeated.some((all) => all.some(({ checksum }) => checksum !== all[0]!.checksum));
      if (!doDiffer && repeated.length <= shareOfFanOut * numbers.length) return undefined;
      const some = `before any fault, ${formatCount(repeated.length)} of ${pluralize(numbers.length, 'input')}`;
      return repeated.flat().some(({ hasOtherIds }) => hasOtherIds)
        ? `${some} also appeared in the output record of another input, as in an envelope with "before" and "after" fields; write a "find" function (--record) that returns only the id of the input that caused the output record`
        : `${some} had several outputs; if the service fans out on purpose, set --results ${repeated[0]!.length}-per-input`;
    },
    /** Whether no input has had several outputs so far. */
    isOneToOne: (): boolean => outputs.values().every(({ length }) => length === 1),
    endLearning(): void {
      isLearning = false;
      outputs.clear();
    },
  };
}
