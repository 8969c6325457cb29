/**
 * What a command and its workers tell each other. Plans are plain data: an experiment names the files that
 * have functions, and the worker imports them.
 */

import { causes, EnvironmentError, Interruption, StartError, UsageError } from '../../base/errors.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Turn } from '../../model/cluster/turn.ts';
import type { Event } from '../../model/history/entry.ts';
import type { RunPlan } from '../../runner/run.ts';
import type { DriverRequest } from '../prepare-driver.ts';

export interface Assignment {
  kind: 'run';
  plan: RunPlan;
  driver: DriverRequest;
  suiteId: string;
  /** The command has read files and options that the worker never sees. */
  secrets: readonly string[];
}

export type ToWorker = Assignment | { kind: 'interrupt' } | { kind: 'clean-up' } | { kind: 'your-turn' };

export type FromWorker =
  | { kind: 'say' | 'progress'; line: string }
  | { kind: 'happened'; event: Event }
  | { kind: 'wants-turn'; turn: Turn }
  | { kind: 'ended'; run: Run }
  /** It can come long after the run with this folder has ended, until the worker has cleaned up. */
  | { kind: 'revised'; folder: string; run: Run }
  | { kind: 'cleaned-up' }
  | { kind: 'failed'; errors: PackedError[] };

/** Each class comes before the one that it extends. */
const classes = [StartError, EnvironmentError, UsageError, Interruption, Error];

export interface PackedError extends Pick<Error, 'name' | 'message' | 'stack'> {
  classIndex: number;
  code: string | undefined;
  syscall: string | undefined;
  cause: PackedError | undefined;
}

/** @returns the original error, and then those of the cleanup after it, without secrets */
export const packErrors = (error: unknown): PackedError[] => causes(error).map(pack);

export const unpackErrors = (errors: readonly PackedError[]): Error =>
  errors.map(unpack).reduce((earlier, later) => new SuppressedError(later, earlier));

function pack(thrown: unknown): PackedError {
  const error: NodeJS.ErrnoException = thrown instanceof Error ? thrown : new Error(String(thrown));
  const { name, message, stack = message, code, syscall } = error;
  const cause = error instanceof AggregateError ? error.errors.at(-1) : error.cause;
  return {
    classIndex: classes.findIndex((each) => error instanceof each),
    name,
    message: maskText(message),
    stack: maskText(stack),
    code,
    syscall,
    cause: cause instanceof Error ? pack(cause) : undefined,
  };
}

function unpack({ classIndex, cause, ...fields }: PackedError): Error {
  return Object.assign(new classes[classIndex]!(), fields, { cause: cause && unpack(cause) });
}
