import { UsageError } from '../../../../base/errors.ts';
import { findEndpoint } from '../../endpoint.ts';
import { isPerKey, type Results } from '../../result-kinds.ts';
import { listSinks, type OutputOptions } from '../outputs.ts';
import type { RecordFunctions } from '../records.ts';

interface ResultFields extends OutputOptions {
  results?: Results;
  known?: string | undefined;
  command?: string | undefined;
  compose?: unknown;
  input?: string | readonly string[] | undefined;
  inputCommand?: string | undefined;
  returnedId?: string | undefined;
  recordKey?: string | undefined;
}

export const getResults = (fields: ResultFields): Results =>
  fields.known === undefined && listSinks(fields).length === 0 ? 'none' : fields.results;

/** @returns what is wrong, as a sentence; undefined if nothing */
export function validateResults(fields: ResultFields): string | undefined {
  const { results, command, compose, input, inputCommand, returnedId } = fields;
  if (results !== undefined) {
    if (listSinks(fields).length !== 1)
      return '--results requires either one topic as --output, or --output-command';
    return returnedId && '--results cannot be combined with --returned-id';
  }
  if (getResults(fields) !== 'none') return undefined;
  const needsOutput = '--output or --output-command is required';
  if ((findEndpoint(input) ?? inputCommand) !== undefined)
    return `${needsOutput}, unless --input is the topic that the service reads`;
  return (command ?? compose) === undefined
    ? `${needsOutput} for a service that is already running`
    : undefined;
}

/** @throws UsageError if the templates lack what the results are made of. A function can put it anywhere. */
export function requirePlaceholders(fields: ResultFields, record: string | RecordFunctions): void {
  const { results, input, inputCommand } = fields;
  if (!isPerKey(results) || (typeof record !== 'string' && record.create)) return;
  const sender = findEndpoint(input)?.url ?? inputCommand ?? fields.recordKey ?? '{key}';
  const templates = `${sender} ${typeof record === 'string' ? record : ''}`;
  if (!templates.includes('{key'))
    throw new UsageError(
      `--results ${results} requires {key} in --record, in the field by which the service groups`,
    );
  if (results === 'sum-per-key' && !templates.includes('{amount}'))
    throw new UsageError(
      `--results ${results} requires {amount} in --record, in the field that the service adds up`,
    );
}
