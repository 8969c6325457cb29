/** What people read about an error. If nobody expected it, developers also get a file. */
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EnvironmentError, findClientError, isDefect, UsageError } from './errors.ts';
import { maskText } from './secrets/mask-text.ts';
import { version } from './version.ts';

/** The message of an error, as a sentence for people. */
export function explainError(error: Error): string {
  return maskText(isDefect(error) ? reportDefect(error) : describeError(error));
}

function describeError(error: Error): string {
  const ofClient =
    error instanceof UsageError || error instanceof EnvironmentError ? undefined : findClientError(error);
  if (ofClient === undefined) return error.message;
  return `a request to Kafka failed (${ofClient.message.replace(/\.$/, '')}); check that the brokers are reachable and not overloaded`;
}

/** Writes the stack trace to a file. @returns a sentence that names the file */
function reportDefect(error: Error): string {
  const file = join(tmpdir(), `kafka-chaos-defect-${process.pid}.txt`);
  const details = `kafka-chaos ${version}, Node ${process.version}, ${process.platform}\n\n${error.stack ?? error}\n`;
  try {
    writeFileSync(file, maskText(details));
    return `this is a bug in kafka-chaos: ${error.message}. Please open an issue and attach ${file}`;
  } catch {
    return details;
  }
}
