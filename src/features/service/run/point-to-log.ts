import { StartError, UsageError } from '../../../base/errors.ts';
import type { RuntimeContext } from './runtime.ts';

/**
 * A usage error leaves no results. But if a running service caused it, the user needs the service's log, and
 * the later runs would only repeat the error.
 */
export function pointToLog(error: unknown, { logFileOf }: Pick<RuntimeContext, 'logFileOf'>): unknown {
  if (!(error instanceof UsageError) || logFileOf === undefined) return error;
  return new StartError(`${error.message}\nLogs: ${logFileOf('*')}`);
}
