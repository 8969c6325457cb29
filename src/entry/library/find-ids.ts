/** Looks for the ids that an application has acknowledged, in records whose format is unknown. */

import { greatest } from 'd3-array';
import type { TopicRecord } from './cluster.ts';

type KeyAndValue = Pick<TopicRecord, 'key' | 'value'>;
export type Found = Iterable<string | KeyAndValue>;

/**
 * In a binary format, such as Avro, another letter can stand directly before an id. A long id is unique all
 * the same.
 */
const longIdLength = 16;

/** @throws TypeError if `found` has neither records nor strings */
export function listMissingIds(ids: readonly string[], found: Found): string[] {
  const items = Symbol.iterator in found ? [...found] : undefined;
  if (!items?.every((each) => typeof each === 'string' || typeof each.value === 'string'))
    throw new TypeError('pass "await cluster.records(topic)", or a list of ids as strings');
  const strings = new Set(items.filter((each) => typeof each === 'string'));
  const records = items.filter((each) => typeof each !== 'string');
  const areSmallNumbers = ids.every((id) => /^\d+$/.test(id) && id.length < longIdLength);
  const isInRecords = areSmallNumbers ? searchIdField(records, ids) : searchEverywhere(records);
  return ids.filter((id) => !strings.has(id) && !isInRecords(id));
}

function searchEverywhere(records: readonly KeyAndValue[]): (id: string) => boolean {
  const whole = new Set(records.flatMap(({ key, value }) => [key, value]));
  const text = records.map(({ value }) => value).join('\n');
  const joinWords = (words: string): string => ` ${splitWords(words).join(' ')} `;
  const words = joinWords(text);
  return (id) =>
    whole.has(id) || words.includes(joinWords(id)) || (id.length >= longIdLength && text.includes(id));
}

/** A small number can also be a quantity or a customer, so only the field that has the most ids counts. */
function searchIdField(records: readonly KeyAndValue[], ids: readonly string[]): (id: string) => boolean {
  const byName = Map.groupBy(records.flatMap(listFields), ([name]) => name);
  const fields = Array.from(byName.values(), (same) => new Set(same.flatMap(([, text]) => splitWords(text))));
  const idField = greatest(fields, (words: Set<string>) => ids.filter((id) => words.has(id)).length);
  return (id) => idField?.has(id) ?? false;
}

type Field = [name: string, text: string];

/** The key, and each field of a JSON value or each column of any other value. */
function listFields({ key, value }: KeyAndValue): Field[] {
  try {
    return [['key', key], ...flatten(JSON.parse(value), 'value')];
  } catch {
    return [['key', key], ...value.split(/[,;|\t]/).map((text, i): Field => [`column ${i}`, text])];
  }
}

/** The elements of an array are one field. */
function flatten(content: unknown, name: string): Field[] {
  if (Array.isArray(content)) return content.flatMap((each) => flatten(each, name));
  if (typeof content !== 'object' || content === null) return [[name, String(content)]];
  return Object.entries(content).flatMap(([key, each]) => flatten(each, `${name}.${key}`));
}

/** Ids are compared as whole words, because order 7 is not order 17. */
const splitWords = (text: string): string[] => text.match(/[\p{L}\p{N}_-]+/gu) ?? [text];
