/** The steps that make a service ready for inputs: they register a connector, migrate, seed or log in. */
import { StartError } from '../../../base/errors.ts';
import { describeEnding } from '../../../base/launch.ts';
import { lastLines } from '../../../base/run-command.ts';
import type { Say } from '../../../base/say.ts';
import { rememberSecret } from '../../../base/secrets/known-secrets.ts';
import { maskText } from '../../../base/secrets/mask-text.ts';
import { formatDuration, shortenText } from '../../../base/text/words.ts';
import { writeClientFiles } from '../../../kafka/access/client-files.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import type { Access } from '../../../model/cluster/access.ts';
import { assignment, parseCommand } from '../command.ts';
import { type CommandContext, launchCommand } from './launch-command.ts';

export interface StepContext extends CommandContext {
  access: Access;
  /** For each step, with all of its attempts. */
  atMostMs: number;
  say: Say;
  signal: AbortSignal;
}

interface Failure {
  what: string;
  /** Another attempt would not help. */
  isFinal?: boolean;
}

/** Kafka Connect needs a minute to start, and more on a busy machine. */
export const minStepLimitMs = 180_000;
const retryAfterMs = 1_000;
const reportAfterMs = 20_000;
const shownCharacters = 600;

export const findStepVariable = (step: string): string | undefined =>
  assignment.exec(parseCommand(step).line)?.[1];

/**
 * Repeats a step until it succeeds. No exit status tells a service that is still starting from a mistake.
 * @throws StartError with the output of the step
 */
export async function runStep(step: string, context: StepContext): Promise<void> {
  const { atMostMs, say, signal } = context;
  const name = `the after-start step "${shortenText(maskText(step), 100)}"`;
  const timeout = AbortSignal.timeout(atMostMs);
  const limit = AbortSignal.any([signal, timeout]);
  let reportAtMs = performance.now() + reportAfterMs;
  let last: Failure | undefined;
  while (!timeout.aborted) {
    signal.throwIfAborted();
    const failure = await attemptStep(step, { ...context, signal: limit }).catch(
      ({ message }: Error): Failure => ({ what: `could not start (${message})` }),
    );
    signal.throwIfAborted();
    if (failure === undefined) return;
    if (failure.isFinal) throw new StartError(`${name} ${failure.what}`);
    // An attempt that the limit has cut short says less than the previous one.
    last = timeout.aborted ? (last ?? failure) : failure;
    if (!timeout.aborted && performance.now() > reportAtMs) {
      say(`retrying ${name} for up to ${formatDuration(atMostMs)}; it ${failure.what}`);
      reportAtMs = Infinity;
    }
    await pause(retryAfterMs, limit);
  }
  throw new StartError(
    `${name} did not succeed within ${formatDuration(atMostMs)}; correct it, or set --patience to a longer time. It ${last!.what}`,
  );
}

async function attemptStep(step: string, context: StepContext): Promise<Failure | undefined> {
  const command = parseCommand(step);
  const [, variable, line = command.line] = assignment.exec(command.line) ?? [];
  using files = writeClientFiles(context.access);
  const options = { signal: context.signal, environment: files.environment, mayCreate: true };
  const { ending, stdout, stderr } = await launchCommand({ ...command, line }, context, options);
  const lacksShell = /"sh": executable file not found/.test(stdout + stderr);
  if (lacksShell && command.service !== undefined)
    return {
      what: `needs sh, which ${command.service} lacks; write one program with its arguments, without pipes and variables`,
      isFinal: true,
    };
  // The standard output can be a token, even if the step fails.
  const output = maskText(variable === undefined ? `${stdout}\n${stderr}` : stderr);
  const quote = shortenText(lastLines(output), shownCharacters) || 'no output';
  if (ending === undefined) return { what: `was still running: ${quote}` };
  if (ending.status !== 0)
    return { what: `${describeEnding(ending)}: ${quote}`, isFinal: ending.status === 127 };
  if (variable === undefined) return undefined;
  const value = stdout.trim();
  // `curl | jq` succeeds although curl has failed.
  if (!/^.+$/.test(value) || value === 'null')
    return { what: `did not print one line with the value of ${variable}: ${quote}` };
  rememberSecret(value);
  context.variables[variable] = value;
  return undefined;
}

/** @returns a function that runs these steps again in the background, because a token has expired */
export function prepareRenewal(steps: readonly string[], context: StepContext): () => void {
  let earliestMs = 0;
  return async () => {
    if (performance.now() < earliestMs) return;
    earliestMs = Infinity;
    const signal = AbortSignal.any([context.signal, AbortSignal.timeout(reportAfterMs)]);
    // After a failure, the next refused request starts another attempt.
    for (const step of steps) await attemptStep(step, { ...context, signal }).catch(() => {});
    earliestMs = performance.now() + retryAfterMs;
  };
}
