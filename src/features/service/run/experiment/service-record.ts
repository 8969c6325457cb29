import { isUtf8 } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { UsageError } from '../../../../base/errors.ts';
import { shortenText } from '../../../../base/text/words.ts';
import { loadDefaultExport } from '../../../../runner/experiment/data-file.ts';
import { findEndpoint } from '../../endpoint.ts';
import { isTotal } from '../../result-kinds.ts';
import {
  createRecordFormat,
  functionNames,
  type RecordFunctions,
  type RecordOptions,
  refuseAsyncFunctions,
} from '../records.ts';
import { validateTemplate } from '../template.ts';

const isModule = (record: string): boolean => /\.[mc]?[jt]s$/.test(record) && !record.includes('id}');
const isTemplateFile = (record: string): boolean => /^[^{}]+\.\w+$/.test(record) && !isModule(record);

type IdOptions = Partial<Record<'returnedId' | 'results', string | undefined>>;

/** Otherwise the results are recognized without an id from kafka-chaos. */
const needsId = ({ returnedId, results }: IdOptions): boolean =>
  returnedId === undefined && results !== 'none' && !isTotal(results);

/** By file. Dry runs are described without waiting, after the options were read. */
const loadedFunctions = new Map<string, RecordFunctions>();
/** The same in every dry run. */
const examplePrefix = '4711000';
const shownCharacters = 300;

/** @returns what is wrong with a template, as a sentence. Files are checked when they are loaded. */
export const validateRecord = (record: string, options: IdOptions): string | undefined =>
  isModule(record) || isTemplateFile(record) ? undefined : validateTemplate(record, needsId(options));

/** @throws UsageError if the file cannot be loaded, or has neither a template nor the functions */
export async function loadRecord(record: string, options: IdOptions = {}): Promise<string | RecordFunctions> {
  if (!isModule(record)) return readTemplate(record, options);
  const hint = `write \`export default { … }\` with one or more of the functions ${functionNames.join(', ')}`;
  const exported = Object.entries((await loadDefaultExport(resolve(record), hint)) as object);
  const isKnown = ([name, value]: [string, unknown]) =>
    (functionNames as readonly string[]).includes(name) && typeof value === 'function';
  const wrong = exported.find((each) => !isKnown(each));
  if (exported.length === 0 || wrong !== undefined)
    throw new UsageError(
      `${record} ${wrong === undefined ? 'exports no function' : `exports "${wrong[0]}"`}; ${hint}`,
    );
  const functions: RecordFunctions = Object.fromEntries(exported);
  refuseAsyncFunctions(functions);
  loadedFunctions.set(record, functions);
  return functions;
}

function readTemplate(record: string, options: IdOptions): string {
  if (!isTemplateFile(record)) return record;
  if (!statSync(record, { throwIfNoEntry: false })?.isFile())
    throw new UsageError(`there is no file ${resolve(record)}`);
  const bytes = readFileSync(record);
  if (!isUtf8(bytes))
    throw new UsageError(
      `${record} is not UTF-8; to send binary records, export a "create" function from a --record file`,
    );
  const template = bytes.toString().trim();
  const problem =
    !needsId(options) || template.includes('id}')
      ? validateTemplate(template, needsId(options))
      : 'the template does not contain {id}; add {id} where the id of each record should be inserted';
  if (problem !== undefined) throw new UsageError(`${record}: ${problem}`);
  return template;
}

/**
 * "the key key-0-4711000 and the value …"; undefined for functions that are not loaded yet.
 * @throws UsageError if the user's functions make no record, or if the record does not fit its schema
 */
export function describeFirstRecord(
  { record, ...options }: RecordOptions & { record: string; returnedId?: string | undefined },
  topics: readonly string[],
): string | undefined {
  const wanted = isModule(record) ? loadedFunctions.get(record) : readTemplate(record, options);
  if (wanted === undefined) return undefined;
  const format = createRecordFormat({ ...options, record: wanted }, topics, 1, examplePrefix);
  const { key, value, headers } = format.create(0);
  // Their values can be tokens.
  const named =
    options.recordHeaders === undefined ? '' : `, with the headers ${Object.keys(headers).join(', ')}`;
  return findEndpoint(topics) === undefined
    ? `the key ${formatBytes(key)} and the value ${formatBytes(value)}${named}`
    : `the body ${formatBytes(value)}${named}`;
}

function formatBytes(bytes: Buffer): string {
  const text = bytes.toString().replaceAll(/\s+/g, ' ');
  const isText = isUtf8(bytes) && !/\p{Cc}/u.test(text);
  return shortenText(isText ? text : `0x${bytes.toString('hex')}`, shownCharacters) || '(empty)';
}
