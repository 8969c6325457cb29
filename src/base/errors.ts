/** Errors for people: one sentence without a stack trace. Every other error is a defect of kafka-chaos. */

/** The exit statuses of the program; 64 is EX_USAGE of sysexits.h. */
export const exitStatus = { passed: 0, failed: 1, inconclusive: 2, usage: 64 } as const;

/** A wrong option, a broken file, an unknown name. Exit status 64. */
export class UsageError extends Error {
  override name = 'UsageError';
}

/** The machine is the problem: no Docker engine, no image, a full disk. Exit status 2. */
export class EnvironmentError extends Error {
  override name = 'EnvironmentError';
}

/** The user's application exits whenever it is started, so a retry of the run would not help. */
export class StartError extends EnvironmentError {}

/** The engine or a tool of kafka-chaos failed during a run. That says nothing about Kafka. */
export class HarnessError extends EnvironmentError {}

/** Somebody has ended the program, such as by Ctrl-C. Exit status 2. */
export class Interruption extends Error {
  override name = 'Interruption';
}

/** The original error, and then those of the cleanup after it. */
export function causes(error: unknown): [first: Error, ...further: Error[]] {
  // An AbortError only says that a wait was aborted; its cause says why.
  if (error instanceof Error && error.name === 'AbortError' && error.cause instanceof Error)
    return causes(error.cause);
  return error instanceof SuppressedError
    ? [...causes(error.suppressed), ...causes(error.error)]
    : [error as Error];
}

/** Whether a full disk is the cause, however the error is wrapped. */
export function isDiskFull(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return (error as NodeJS.ErrnoException).code === 'ENOSPC' || isDiskFull(error.cause);
}

/** By their code or name: timeouts, lost connections, and errors that a broker has returned. */
const clientErrors =
  /^(CLIENT_TIMEOUT|PLT_KFK_(TIMEOUT|NETWORK|PROTOCOL|RESPONSE|AUTHENTICATION)|KafkaJS\w*(Timeout|Connection|Protocol|Authentication|NotFound)\w*)$/;

/** Finds the error of a Kafka client that the cluster or the network has caused, however it is wrapped. */
export function findClientError(error: unknown): Error | undefined {
  if (!(error instanceof Error)) return undefined;
  const { name, code = '', cause } = error as NodeJS.ErrnoException;
  if (clientErrors.test(name) || clientErrors.test(code)) return error;
  return findClientError(error instanceof AggregateError ? error.errors.at(-1) : cause);
}

/**
 * Whether an error needs its stack trace: it is none for people, and none of the operating system or the
 * cluster.
 */
export function isDefect(error: unknown): boolean {
  if (error instanceof Interruption || findClientError(error) !== undefined) return false;
  if (error instanceof UsageError || error instanceof EnvironmentError || isDiskFull(error)) return false;
  return !(error instanceof Error && (error as NodeJS.ErrnoException).syscall !== undefined);
}

/** Begins the message of each UsageError with a name, such as that of the file that `work` reads. */
export function nameInErrors<T>(name: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof UsageError) error.message = `${name}: ${error.message}`;
    throw error;
  }
}

/** @returns undefined after a UsageError, which is left to the command that needs the file or the value */
export function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}
