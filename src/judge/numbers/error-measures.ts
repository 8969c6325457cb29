import { docsPath } from '../../base/installation.ts';
import { suggestNames } from '../../base/text/suggest.ts';
import {
  consumerErrors,
  type ErrorSource,
  recordedNames,
  recordedPatterns,
} from '../../model/history/errors/recorded-names.ts';
import { findErrorName, simplifyError, toKafkaStyle } from '../../model/history/errors/spellings.ts';
import { isSent } from '../../model/history/measures/outcomes.ts';

export interface ErrorMeasure {
  /** The path of the counts, such as `clients.java.errors`. */
  counts: string;
  /** `FETCH_` for the consumers of the load, and otherwise empty. */
  prefix: string;
  /** As it was written. It has dots if it begins with a Java package. */
  error: string;
}

/** @returns undefined for all other measures */
export function parseErrorMeasure(measure: string): ErrorMeasure | undefined {
  const [, counts, name] = /^((?:load\.|(?:clients|zones)\.[^.]+\.)?errors)\.(.+)$/.exec(measure) ?? [];
  if (counts === undefined || name === undefined) return undefined;
  // Some of Kafka's own names begin with FETCH_, too.
  const isFetch = counts === 'load.errors' && /^FETCH_(?!SESSION_)/.test(name);
  const prefix = isFetch ? 'FETCH_' : '';
  return { counts, prefix, error: name.slice(prefix.length) };
}

const isOfClient = ({ counts }: ErrorMeasure): boolean => counts.startsWith('clients.');

/** Java's exceptions for failures that the probe and other clients record under several names. */
const families: Readonly<Record<string, readonly string[]>> = {
  TimeoutException: ['REQUEST_TIMED_OUT', 'CLIENT_TIMEOUT', 'EXPIRED'],
  NetworkException: ['NETWORK_EXCEPTION', 'CONNECTION_CLOSED', 'ECONNRESET', 'EPIPE'],
};

const findFamily = (error: string): string | undefined =>
  Object.keys(families).find((name) => simplifyError(name) === simplifyError(error));

const identifyError = (spelling: string): string => findErrorName(spelling) ?? simplifyError(spelling);

/** Whether a measure includes the number that a run has stored under the path `stored`. */
export function includesMeasure(measure: string, stored: string): boolean {
  const [wanted, found] = [measure, stored].map(parseErrorMeasure);
  if (wanted === undefined || found === undefined) return measure === stored;
  if (wanted.counts !== found.counts || wanted.prefix !== found.prefix) return false;
  const family = findFamily(wanted.error);
  const names = family === undefined ? [identifyError(wanted.error)] : families[family]!;
  return names.includes(identifyError(found.error));
}

/** Gives all spellings of a measure the same name. */
export function normalizeMeasure(measure: string): string {
  const parsed = parseErrorMeasure(measure);
  if (parsed === undefined) return measure;
  const { counts, prefix, error } = parsed;
  const name = findFamily(error) ?? findErrorName(error) ?? error;
  return `${counts}.${prefix}${name}`;
}

/**
 * Returns a sentence with similar errors if a measure names an error that is never counted.
 * @param source what the client of a measure `clients.NAME.errors.NAME` runs on. Without it, any name is
 *   possible there, because the client may be a user's program.
 */
export function explainUnknownError(measure: string, source?: ErrorSource): string | undefined {
  const parsed = parseErrorMeasure(measure);
  if (parsed === undefined || (isOfClient(parsed) && source === undefined)) return undefined;
  const { counts, prefix, error } = parsed;
  const names = recordedNames[source ?? 'node'];
  const name = findErrorName(error);
  if (prefix === '' && consumerErrors.includes(name ?? error))
    return `${counts} counts only the errors of writes, and only consumers get ${error}; limit the outage of a group instead, such as groups.NAME.longestMs`;
  if (names.includes(name ?? error) || recordedPatterns[source ?? 'node']?.test(error)) return undefined;
  if (!isSent({ error: { name: toKafkaStyle(error) } }))
    return `${error} marks writes that were not sent, and these do not count as errors; use produce.notSent`;
  const advice =
    suggestNames(toKafkaStyle(error), names) ||
    `${docsPath('reference/metrics.md')} explains the names of errors`;
  return name === undefined
    ? `there is no error "${error}"; ${advice}`
    : `${counts} never has ${error}, which is an error of another client library; ${advice}`;
}
