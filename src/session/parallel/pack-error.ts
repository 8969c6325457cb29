/**
 * Takes an error to another process. Node would drop its class and its code, which decide about retries,
 * messages and the exit status.
 */
import { causes, EnvironmentError, Interruption, StartError, UsageError } from '../../base/errors.ts';
import { maskText } from '../../base/secrets/mask-text.ts';

/** Each class comes before the one that it extends. */
const classes = [StartError, EnvironmentError, UsageError, Interruption, Error];

export interface PackedError
  extends Pick<NodeJS.ErrnoException, 'name' | 'message' | 'stack' | 'code' | 'syscall'> {
  classIndex: number;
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
