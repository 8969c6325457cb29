import { partitionOfKey } from '../../../kafka/requests/keyed-producer.ts';

const keysPerPartition = 8;

/** A key as Kafka's LongSerializer or IntegerSerializer writes it. */
interface NumericKey {
  of: 'key' | 'id' | 'number';
  bytes: number;
}

/** @param template such as `{key:long}`. An id is too large for an `int`. */
export function findNumericKey(template: string): NumericKey | undefined {
  const [, of, type] = /^\{(key|number|id(?=:long)):(long|int)\}$/.exec(template) ?? [];
  return of === undefined ? undefined : { of: of as NumericKey['of'], bytes: type === 'long' ? 8 : 4 };
}

export const encodeNumber = (value: string | number, bytes: number): Buffer =>
  Buffer.from(
    BigInt(value)
      .toString(16)
      .padStart(2 * bytes, '0'),
    'hex',
  );

/**
 * Chooses keys that go to each partition in turn. With arbitrary keys, a partition can get no input for
 * seconds, which looks like an outage of the service.
 */
export function chooseKeys(partitions: number, suffix: string, numeric?: NumericKey): string[] {
  const keys: string[] = [];
  for (let n = 0; keys.length < keysPerPartition * partitions; n++) {
    const key = numeric ? String(100 * Number(suffix) + n) : `key-${n}-${suffix}`;
    const encoded = numeric ? encodeNumber(key, numeric.bytes) : key;
    if (partitionOfKey(encoded, partitions) === keys.length % partitions) keys.push(key);
  }
  return keys;
}

/** Looks like the keys of `chooseKeys`, but is none of them. */
export const nameSpareKey = (number: number, suffix: string, numeric?: NumericKey): string =>
  numeric ? String(100 * Number(suffix) - 1 - number) : `key-${number}-${Number(suffix) - 1}`;
