/** The kind of service that the options describe. */

import type { WorkloadFlags } from '../../../../session/options/shared-options.ts';
import { findEndpoint } from '../../endpoint.ts';

export interface TeamService {
  /** `running` if kafka-chaos does not start it. */
  start: 'command' | 'compose' | 'built-in' | 'running';
  /** How its inputs reach it. Missing if the options name no input, as with a health check alone. */
  input: 'topics' | 'http' | 'command' | undefined;
}

/** @returns undefined if the options have no service. `readServiceFlags` refuses incomplete ones. */
export function readTeamService(flags: WorkloadFlags): TeamService | undefined {
  if (flags.builtInService !== undefined) return { start: 'built-in', input: 'topics' };
  const input = findInput(flags);
  if (flags.serviceCommand !== undefined) return { start: 'command', input };
  if (flags.compose !== undefined) return { start: 'compose', input };
  return (input ?? flags.serviceHealth) === undefined ? undefined : { start: 'running', input };
}

function findInput({ input, inputCommand }: WorkloadFlags): TeamService['input'] {
  if (inputCommand !== undefined) return 'command';
  if (input === undefined) return undefined;
  return findEndpoint(input) === undefined ? 'topics' : 'http';
}

/** Whether kafka-chaos sends inputs to the service, and checks its results. */
export const hasRecords = (service: TeamService | undefined): boolean => service?.input !== undefined;

/** Whether it is the team's own service, and the options say how to judge it. */
export const isOwnService = (service: TeamService | undefined): boolean =>
  service !== undefined && service.start !== 'built-in';
