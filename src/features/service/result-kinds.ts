/**
 * The kinds of results besides one for each input, and what each kind can show. A kind is a value of the
 * option `results`, or `none` for a service without an output.
 */

export const resultsPattern = /^((last|count|sum)-per-key|([2-9]|[1-9]\d|100)-per-input)$/;

export type Results = string | undefined;

export const isPerKey = (results: Results): boolean => results?.endsWith('-per-key') === true;

/** Such a result names only its key, and no input. */
export const isTotal = (results: Results): boolean =>
  results === 'count-per-key' || results === 'sum-per-key';

/** Whether an input that is handled twice leaves no trace. */
export const hidesDuplicates = (results: Results): boolean =>
  results === 'last-per-key' || results === 'none';

/** Whether each input has results of its own, whose order can be compared. */
export const showsOrder = (results: Results): boolean => !isPerKey(results) && results !== 'none';

/** Completes "expect …" and "the service has …". */
export function describeResults(results: string): string {
  if (results === 'last-per-key') return 'the last value of each key';
  if (isTotal(results)) return `the ${results.split('-')[0]} of each key`;
  return `${Number.parseInt(results, 10)} outputs for each input`;
}
