const numberDigits = 8;
/** An id takes 7 or 8 bytes as a varint. */
const varints = /[\x80-\xff]{6,7}[^\x80-\xff]/g;

/** @param prefix the first seven digits of all ids */
export function createIds(prefix: string) {
  const uuidPrefix = `${prefix}c-4a05-4000-8000-0000`;
  const pattern = new RegExp(`(?:${prefix}|${uuidPrefix.replaceAll('-', '-?')})\\d{${numberDigits}}`, 'gi');
  const pad = (number: number): string => String(number).padStart(numberDigits, '0');
  /** Each id and UUID in a text, with repetitions. */
  const listInText = (text: string): string[] => text.match(pattern) ?? [];
  const isId = (value: number): boolean =>
    Number.isInteger(value) && Math.floor(value / 10 ** numberDigits) === Number(prefix);
  return {
    toId: (number: number): string => `${prefix}${pad(number)}`,
    /** A valid UUID of version 4 that stands for the same input. */
    toUuid: (number: number): string => `${uuidPrefix}${pad(number)}`,
    listInText,
    /** Also finds an id that is Avro's `long`, or Protobuf's `int64` or `sint64`, without the schema. */
    listInBytes(bytes: Buffer): string[] {
      // As Kafka's LongSerializer writes it.
      const long = bytes.length === 8 ? Number(bytes.readBigInt64BE()) : 0;
      if (isId(long)) return [String(long)];
      const text = bytes.toString('latin1');
      const found = listInText(text);
      return found.length > 0
        ? found
        : (text.match(varints) ?? []).flatMap(readVarint).filter(isId).map(String);
    },
    /** Makes the ids and UUIDs in a text those of another input. */
    renumber(text: Buffer, number: number): Buffer {
      const replace = (id: string): string => id.slice(0, -numberDigits) + pad(number);
      return Buffer.from(text.toString('latin1').replaceAll(pattern, replace), 'latin1');
    },
    /** @param id or UUID */
    toNumber: (id: string): number => Number(id.slice(-numberDigits)),
  };
}

/**
 * What the bytes can mean: the first may belong to the previous field, and zigzag encoding doubles a value.
 */
function readVarint(bytes: string): number[] {
  return [bytes, bytes.slice(1)]
    .map((each) => Buffer.from(each, 'latin1').reduceRight((value, byte) => value * 128 + (byte & 127), 0))
    .flatMap((value) => [value, value / 2]);
}
