import { EnvironmentError } from '../../../base/errors.ts';
import { maskText } from '../../../base/secrets/mask-text.ts';
import { shortenText } from '../../../base/text/words.ts';

/** Where the answer has the id, and optionally where a result has it. */
export const returnedIdPattern = /^([\w$@.-]+)(?: as ([\w$@.-]+))?$/;

/** A part of an output, a line of the output command, or any part of a record in another topic. */
export type TextPlace = 'value' | 'key' | 'headers' | 'line' | 'copy';

interface ExpectedId extends Disposable {
  /** @throws Error if the answer has no id, or the id of another input */
  read(answer: { body: string; location?: string | undefined }): void;
}

export interface ReturnedIds {
  /** Call it before the input is sent, and dispose the result when no answer can come any more. */
  expect(number: number): ExpectedId;
  /** Calls back for each input that is waiting for its answer now, if it gets an id. */
  whenKnown(callback: (number: number) => void): void;
  /** The numbers of the inputs whose ids are in a text, with repetitions. */
  find(text: string, place: TextPlace): number[];
  getNumber(id: string): number | undefined;
  getId(number: number): string | undefined;
  /** What to do if no result is recognized, and the ids are too short to be searched for. */
  explainShortIds(): string | undefined;
}

const uuid = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
/** A UUID, an ObjectId or a ULID cannot be in a record by chance. */
const isDistinctive = (id: string): boolean => uuid.test(id) || /^[\w-]*[a-z\d]{20}[\w-]*$/i.test(id);
const normalize = (id: string): string => (uuid.test(id) ? id.toLowerCase() : id);
/** Also in JSON that is a string inside other JSON, as in an outbox. */
const jsonFields = /"([\w-]+)\\*"\s*:\s*(?:\\*"([^"\\]*)|([\d.eE+-]+))/g;
const simplifyName = (name: string): string => name.replaceAll(/[_-]/g, '').toLowerCase();

/** @param onRepeated gets an error if two inputs have the same id, which makes every count unreliable */
export function trackReturnedIds(written: string, onRepeated: (error: Error) => void): ReturnedIds {
  const [, source = '', target] = returnedIdPattern.exec(written)!;
  const numbers = new Map<string, number>();
  const ids = new Map<number, string>();
  const distinctiveLengths = new Set<number>();
  const waiting = new Map<number, ((number: number) => void)[]>();
  /** `orderId` means the same in every topic, but `id` does not. */
  const tellingNames = [source, target ?? '']
    .map((path) => simplifyName(path.split('.').at(-1)!))
    .filter((name) => /^.{3,}(?:id|number)$/.test(name) && !/^(?:aggregate|entity|event|message)/.test(name));
  let answerFields: string | undefined;
  const getNumber = (id: string): number | undefined => numbers.get(normalize(id));

  /** In Avro and Protobuf, the bytes around a string can be letters too. */
  function* searchDistinctive(text: string): Generator<string> {
    for (const [run] of text.matchAll(/[\w-]{20,}/g))
      for (const length of distinctiveLengths)
        for (let start = 0; start + length <= run.length; start++) yield run.slice(start, start + length);
  }
  const listCandidates = (text: string, place: TextPlace): string[] => {
    if (place === 'line' && getNumber(text.trim()) !== undefined) return [text.trim()];
    if (place === 'copy') {
      // A record with exactly the fields of the answer is the same entity, so even `id` means the same.
      if (answerFields !== undefined && listFields(text) === answerFields)
        return readPath(text, source.split('.'));
      const named = text
        .matchAll(jsonFields)
        .filter(([, name]) => tellingNames.includes(simplifyName(name!)));
      return [...searchDistinctive(text), ...named.map(([, , string, number]) => string ?? number!)];
    }
    if (target === undefined) return [...searchDistinctive(text)];
    if (target === 'key') return place === 'key' ? [decodeKey(text)] : [];
    return place === 'value' || place === 'line' ? readPath(text, target.split('.')) : [];
  };
  const learn = (number: number, id: string): void => {
    if (getNumber(id) !== undefined) {
      const error = new EnvironmentError(
        `two inputs got the id ${id}, so kafka-chaos cannot distinguish their results; check that --returned-id names a unique id, and that the service does not reuse ids after a crash`,
      );
      onRepeated(error);
      throw error;
    }
    numbers.set(normalize(id), number);
    ids.set(number, id);
    if (isDistinctive(id)) distinctiveLengths.add(id.length);
    for (const callback of waiting.get(number)!) callback(number);
  };
  return {
    expect(number) {
      waiting.set(number, []);
      return {
        read({ body, location = '' }) {
          const isHeader = source === 'Location';
          const [id] = isHeader
            ? location.split(/[?#]/)[0]!.split('/').filter(Boolean).slice(-1)
            : readPath(body, source.split('.'));
          if (id && !isHeader) answerFields ??= listFields(body);
          if (id) return learn(number, id);
          const wanted = isHeader ? 'Location header' : `JSON field ${source}`;
          throw new Error(`the answer has no ${wanted} (--returned-id): ${shortenText(maskText(body), 200)}`);
        },
        [Symbol.dispose]: () => void waiting.delete(number),
      };
    },
    whenKnown(callback) {
      for (const callbacks of waiting.values()) callbacks.push(callback);
    },
    find: (text, place) => listCandidates(text, place).flatMap((id) => getNumber(id) ?? []),
    getNumber,
    getId: (number) => ids.get(number),
    explainShortIds: () =>
      target === undefined && ids.size > 0 && distinctiveLengths.size === 0
        ? `a returned id such as ${ids.values().next().value} could be confused with other values, so name its place in a result: --returned-id '${source} as FIELD' or '${source} as key'. An output command can also print only the id in each line`
        : undefined,
  };
}

/** @returns undefined unless the text is a JSON object with more than an id and a status */
function listFields(text: string): string | undefined {
  const names = text.startsWith('{') ? Object.keys(parseJson(text) ?? {}) : [];
  return names.length > 2 ? names.sort().join() : undefined;
}

/** Text, a JSON string, or what Kafka's IntegerSerializer and LongSerializer write. */
function decodeKey(text: string): string {
  const isBinary = [4, 8].includes(text.length) && /[^ -~]/.test(text);
  return isBinary
    ? String(BigInt(`0x${Buffer.from(text, 'latin1').toString('hex')}`))
    : text.replace(/^"(.*)"$/, '$1');
}

/** The path leads through arrays, and through strings that contain JSON. */
function readPath(data: unknown, path: readonly string[]): string[] {
  if (Array.isArray(data)) return data.flatMap((item) => readPath(item, path));
  if (path.length === 0) return typeof data === 'string' ? [data] : [];
  if (typeof data === 'string') return /^\s*["[{]/.test(data) ? readPath(parseJson(data), path) : [];
  return data ? readPath((data as Record<string, unknown>)[path[0]!], path.slice(1)) : [];
}

/** Numbers stay text, because an id of 64 bits would lose digits. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text, (_, value, context?: { source?: string }) =>
      typeof value === 'number' ? context!.source : value,
    );
  } catch {
    return undefined;
  }
}
