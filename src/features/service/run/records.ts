/** How the inputs of a service look, and how they are found again in its output. */

import { randomInt, randomUUID } from 'node:crypto';
import { isAsyncFunction } from 'node:util/types';
import { UsageError } from '../../../base/errors.ts';
import { partitionOfKey } from '../../../kafka/requests/keyed-producer.ts';
import { findEndpoint, hasInputCommand } from '../endpoint.ts';
import { isPerKey, isTotal, type Results } from '../result-kinds.ts';
import { createIds } from './ids.ts';
import { chooseKeys, encodeNumber, findNumericKey, nameSpareKey } from './keys.ts';
import { amountBase, createRetiringKeys, getKeySizes, spreadSlot } from './results/retiring-keys.ts';
import type { ReturnedIds, TextPlace } from './returned-ids.ts';
import { fetchFraming, type Registry } from './schemas/registry.ts';
import { loadSchema } from './schemas/schema.ts';
import { defaultTemplate, fillTemplate, fillVariables, headerPattern } from './template.ts';

/** An input or output record of a service. */
export interface ServiceRecord {
  key: Buffer;
  value: Buffer;
  headers: Record<string, Buffer>;
}

/** What identifies an input record of a service. */
export interface NumberedInput {
  /** 15 digits that no other run uses. It fits a JSON number and a `long`. */
  id: string;
  /** The same id as a UUID. */
  uuid: string;
  /** From 0. */
  number: number;
  /** Each key comes again and again. If the results are per key, it gets at most four inputs. */
  key: string;
  /** What the input must add to the sum of its key, for `results: sum-per-key`. */
  amount: number;
}

/** The part of an output that has the id of its input. */
export type IdPlace = 'value' | 'key' | 'headers';

type Bytes = string | Uint8Array;
/** An id, or the number of an input. */
type Found = string | number | bigint | { number: number };

/** For inputs that a template cannot describe. All functions are optional, and none may be async. */
export interface RecordFunctions {
  /** Makes an input. By default it has the given key, and goes to the first input topic. */
  create?(input: NumberedInput): {
    value: Bytes;
    key?: Bytes;
    headers?: Record<string, Bytes>;
    topic?: string;
  };
  /** Returns the ids of the inputs that caused this output, or undefined to ignore the record. */
  find?(output: ServiceRecord): Found | readonly Found[] | undefined;
  /** Whether the service leaves this input out on purpose. */
  leavesOut?(input: NumberedInput): boolean;
  /**
   * For results that no other option describes, such as those of a join.
   * @returns what is wrong with the outputs, a phrase each; none if they are right
   */
  check?(
    inputs: readonly (ServiceRecord & { topic: string })[],
    outputs: readonly ServiceRecord[],
  ): readonly string[];
}

export interface RecordOptions {
  /** A template for the value, or functions. */
  record: string | RecordFunctions;
  recordKey?: string | undefined;
  /** Each is `name: template`. */
  recordHeaders?: readonly string[] | undefined;
  /** The path of an Avro or Protobuf schema, with which the values are encoded. */
  recordSchema?: string | undefined;
  outputCommand?: string | undefined;
  results?: Results;
}

/** What becomes known only while the service runs. */
interface LiveValues {
  variables?: Readonly<Record<string, string>>;
  returned?: ReturnedIds | undefined;
}

export const functionNames = ['create', 'find', 'leavesOut', 'check'] as const;
/** With it, teams can tell the inputs from real records. */
const idHeader = 'kafka-chaos-id';
const eventIdHeader = /^(ce_)?id$|(event|message).?(uu)?id$|idempoten/i;
const uuidPattern = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i;
/** Of one key. Inputs that follow each other closely are the first that parallel work swaps. */
export const inputsInRow = 2;

export type RecordFormat = ReturnType<typeof createRecordFormat>;

/**
 * Its functions throw UsageError if a function of the user throws.
 * @param prefix the first digits of all ids
 */
export function createRecordFormat(
  {
    record: wanted,
    recordKey = '{key}',
    recordHeaders = [],
    recordSchema,
    outputCommand,
    results,
    variables = {},
    returned,
  }: RecordOptions & LiveValues,
  topics: readonly string[],
  partitions: number,
  prefix = String(randomInt(2e6, 9e6)),
) {
  const functions = typeof wanted === 'string' ? {} : wanted;
  const template = typeof wanted === 'string' ? wanted : defaultTemplate;
  refuseAsyncFunctions(functions);
  const hasOnlyTopics =
    !findEndpoint(topics) && !hasInputCommand({ input: topics }) && outputCommand === undefined;
  if (functions.check !== undefined && !hasOnlyTopics)
    throw new UsageError(
      'a "check" function needs topics as the input and the output; for a last value, a count or a sum of each key, use --results instead',
    );
  refuseUnusedFunctions(functions, results);
  const schema = recordSchema === undefined ? undefined : loadSchema(recordSchema);
  /** What a schema registry wants in front of each value, by topic. */
  const framings = new Map<string, Buffer>();
  const ids = createIds(prefix);
  const numeric = findNumericKey(recordKey);
  const recurring = chooseKeys(partitions, prefix, numeric);
  const round = recurring.length * inputsInRow;
  const createKey = (input: NumberedInput): Bytes =>
    numeric ? encodeNumber(input[numeric.of], numeric.bytes) : fillTemplate(recordKey, input);
  const describeAs = (number: number, key: string, position = 0): NumberedInput => ({
    id: ids.toId(number),
    uuid: ids.toUuid(number),
    number,
    key,
    amount: results === 'sum-per-key' ? amountBase ** position : 1,
  });
  const keys = isPerKey(results)
    ? createRetiringKeys({
        sizes: getKeySizes(results!),
        first: 100 * Number(prefix),
        partitions,
        findPartition: (name) =>
          partitionOfKey(
            recordKey.includes('{key') ? Buffer.from(createKey(describeAs(0, name))) : name,
            partitions,
          ),
      })
    : undefined;
  const describe = (number: number, sharesKey = false): NumberedInput => {
    const slot = Math.floor(number / inputsInRow) % recurring.length;
    const turn = Math.floor(number / round) * inputsInRow + (number % inputsInRow);
    const key = keys?.assign(
      number,
      isTotal(results) ? spreadSlot(slot, recurring.length, turn) : slot,
      sharesKey,
    );
    return describeAs(number, key?.name ?? recurring[slot]!, key?.inputs.indexOf(number));
  };
  const fill = (input: NumberedInput): ReturnType<NonNullable<RecordFunctions['create']>> => ({
    value: fillTemplate(template, input),
  });
  /** Whether the values have only the UUID. That is then what the team finds in its logs. */
  let usesUuid: boolean | undefined;
  const createPlain = (input: NumberedInput): ServiceRecord & { topic: string } => {
    const made = requireSync((functions.create ?? fill)(input));
    const { value, key = createKey(input), headers, topic = topics[0]! } = { ...made };
    if (!topics.includes(topic)) throw new Error(`${topic} is not an input topic`);
    const filled = recordHeaders.map((header) =>
      headerPattern.exec(fillVariables(fillTemplate(header, input), variables))!.slice(1),
    );
    const all = Object.entries<Bytes>({ ...Object.fromEntries(filled), ...headers, [idHeader]: input.id });
    const encoded = toBuffer('value', value);
    usesUuid ??= encoded.includes(input.uuid) && !encoded.includes(input.id);
    return {
      topic,
      key: toBuffer('key', key),
      value: encoded,
      headers: Object.fromEntries(all.map(([name, bytes]) => [name, toBuffer(`header ${name}`, bytes)])),
    };
  };
  const encode = (input: NumberedInput): ServiceRecord & { topic: string } => {
    const record = blame('create', () => createPlain(input));
    if (schema === undefined) return record;
    const framing = framings.get(record.topic) ?? Buffer.of();
    return { ...record, value: Buffer.concat([framing, schema.encode(String(record.value))]) };
  };
  /** An id that the service has returned stands for the id that kafka-chaos gave the same input. */
  const orReturned = (own: string[], text: Buffer | string, place: TextPlace): string[] =>
    own.length > 0 || !returned ? own : returned.find(text.toString('latin1'), place).map(ids.toId);
  const listIds = (line: string): string[] => orReturned(ids.listInText(line), line, 'line');
  /** The value first: a join can have the headers of another input. */
  const locate = ({ key, value, headers }: ServiceRecord, isCopy = false) =>
    [value, key, ...Object.values(headers)]
      .map((bytes, index) => {
        const place: IdPlace = (['value', 'key'] as const)[index] ?? 'headers';
        return { place, found: orReturned(ids.listInBytes(bytes), bytes, isCopy ? 'copy' : place) };
      })
      .find(({ found }) => found.length > 0);
  const search = (output: ServiceRecord) => locate(output)?.found;
  const readNumber = (found: Found): number[] => {
    const number = typeof found === 'object' ? found.number : returned?.getNumber(String(found));
    return number === undefined ? ids.listInText(String(found)).map(ids.toNumber) : [number];
  };
  const toNumbers = (found: Found | readonly Found[] | null | undefined): number[] => [
    ...new Set([found ?? []].flat().flatMap(readNumber)),
  ];
  const findInOutput = (output: ServiceRecord): number[] =>
    blame('find', () => toNumbers(requireSync((functions.find ?? search)(output))));
  return {
    returned,
    results,
    /** Only if the results are per key. */
    keys,
    /** The size of the keys, if they are numbers. */
    keyBytes: numeric?.bytes,
    /** After so many inputs, each key has had one. */
    round,
    /** From then on, values are in the wire format of this registry. */
    async useRegistry(registry: Registry): Promise<void> {
      for (const topic of topics) framings.set(topic, await fetchFraming(registry, schema!, topic));
    },
    create(number: number, isJudged = false): ServiceRecord & { topic: string } {
      // Other inputs mark the end of a run, whose keys must not change afterwards.
      if (!isJudged) keys?.retireAll();
      return encode(describe(number, isJudged));
    },
    /** An input with a key that nothing else has, unless a function or a template chooses other keys. */
    createApart(number: number): ServiceRecord & { hasSpareKey: boolean } {
      const input = keys ? describe(number) : describeAs(number, nameSpareKey(number, prefix, numeric));
      const record = encode(input);
      const isOfTemplate =
        /\{(key|(uu)?id)/.test(recordKey) && record.key.equals(Buffer.from(createKey(input)));
      const hasName = [input.key, input.id, input.uuid].some((name) => record.key.includes(name));
      return { ...record, hasSpareKey: isOfTemplate || hasName };
    },
    /**
     * Its value is neither JSON, nor Protobuf, nor in the format of a schema registry.
     * @param valid gives it a key and headers that the service accepts
     */
    createInvalid(number: number, valid: ServiceRecord): ServiceRecord {
      const id = ids.toId(number);
      const renumber = (bytes: Buffer): Buffer => ids.renumber(bytes, number);
      // With the event id of the valid record, a service would skip this one as a duplicate, unparsed.
      const renew = (name: string, bytes: Buffer): Buffer =>
        eventIdHeader.test(name) && ids.listInBytes(bytes).length === 0
          ? Buffer.from(bytes.toString('latin1').replace(uuidPattern, randomUUID()), 'latin1')
          : renumber(bytes);
      return {
        key: keys ? Buffer.from(createKey(describe(number))) : renumber(valid.key),
        value: Buffer.from(`// invalid record ${id}, written by kafka-chaos`),
        headers: Object.fromEntries(
          Object.entries(valid.headers).map(([name, bytes]) => [name, renew(name, bytes)]),
        ),
      };
    },
    fill: (text: string, number: number): string => fillTemplate(text, describe(number)),
    leavesOut: (number: number) =>
      blame('leavesOut', () => requireSync(functions.leavesOut?.(describe(number))) ?? false),
    /** The numbers of the inputs for which an output stands. */
    findInOutput,
    /** The same for a line of the output command. */
    findInText: (line: string): number[] =>
      functions.find === undefined ? toNumbers(listIds(line)) : findInOutput(toLineRecord(line)),
    /**
     * For a record that passes an input on, such as a dead letter. The user's function knows only outputs.
     */
    findInCopy: (record: ServiceRecord): number[] => toNumbers(locate(record, true)?.found),
    /** Known when an input has been created. */
    getFirstId: (): string => (usesUuid ? ids.toUuid(0) : ids.toId(0)),
    listIds,
    hasFind: functions.find !== undefined,
    /** Where an output has an id, whatever the user's function says. */
    findPlace: (output: ServiceRecord): IdPlace | undefined => locate(output)?.place,
    findInInput: ({ headers }: ServiceRecord): number | undefined => readNumber(String(headers[idHeader]))[0],
    check:
      functions.check &&
      (((...records) =>
        blame('check', () =>
          [...requireSync(functions.check!(...records))].map(String),
        )) satisfies RecordFunctions['check']),
  };
}

export const toLineRecord = (line: string): ServiceRecord => ({
  key: Buffer.of(),
  value: Buffer.from(line),
  headers: {},
});

const syncAdvice =
  'make the function synchronous. If it needs to load something, such as a schema, use await at the top level of the file';

/** @throws UsageError for an async function, whose promise would be taken for its result */
export function refuseAsyncFunctions(functions: RecordFunctions): void {
  const name = functionNames.find((each) => isAsyncFunction(functions[each]));
  if (name !== undefined) throw new UsageError(`your "${name}" function is async; ${syncAdvice}`);
}

function refuseUnusedFunctions({ check, find }: RecordFunctions, results: Results): void {
  const name = check ? 'check' : find && (isTotal(results) || results === 'none') && 'find';
  if (results === undefined || !name) return;
  throw new UsageError(
    results === 'none'
      ? `a "${name}" function needs an output; add --output`
      : `a "${name}" function cannot be combined with --results ${results}; remove one of them`,
  );
}

function requireSync<T>(result: T): T {
  if (!(result instanceof Promise)) return result;
  // Its rejection would end the process.
  result.catch(() => {});
  throw new Error(`it returns a promise; ${syncAdvice}`);
}

function toBuffer(part: string, bytes: Bytes): Buffer {
  try {
    return Buffer.from(bytes);
  } catch {
    throw new Error(`the ${part} of the returned record is neither a string nor bytes`);
  }
}

function blame<T>(name: (typeof functionNames)[number], call: () => T): T {
  try {
    return call();
  } catch (error) {
    throw new UsageError(`your "${name}" function failed: ${(error as Error).message}`);
  }
}
