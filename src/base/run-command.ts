/** Finds and runs programs of this machine, such as apt-get, mvn and go. */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants } from 'node:fs';
import { setPriority, constants as system } from 'node:os';
import { delimiter, join } from 'node:path';
import { EnvironmentError } from './errors.ts';

const shownLines = 5;

/** Also looks in Debian's folders for root. */
export function findProgram(name: string): string | undefined {
  const folders = [...(process.env.PATH ?? '').split(delimiter), '/usr/sbin', '/sbin'];
  return folders.map((folder) => join(folder, name)).find(isExecutable);
}

/**
 * Runs a program to its end.
 * @param options.complaint finds the reason for a failure in the output; the default is the last lines
 * @param options.hasLowPriority gives other programs the processors first
 * @returns its standard output
 * @throws EnvironmentError with the reason if the program cannot be started or fails
 */
export async function runCommand(
  program: string,
  args: readonly string[],
  options: Pick<SpawnOptions, 'cwd' | 'env'> & {
    complaint?(output: string): string;
    hasLowPriority?: boolean;
  } = {},
): Promise<string> {
  const { complaint = lastLines, hasLowPriority = false, ...spawnOptions } = options;
  const child = spawn(program, args, { ...spawnOptions, stdio: ['ignore', 'pipe', 'pipe'] });
  if (hasLowPriority && child.pid !== undefined) setPriority(child.pid, system.priority.PRIORITY_LOW);
  let stdout = '';
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text;
    output += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    output += text;
  });
  await ended(child, program, () => complaint(output));
  return stdout;
}

/**
 * Waits until a child process exits.
 * @throws EnvironmentError with the result of `complaint` if the process failed
 */
export async function ended(child: ChildProcess, program: string, complaint: () => string): Promise<void> {
  const [status, signal] = await once(child, 'close').catch(({ message }: Error) => {
    throw new EnvironmentError(`${program} cannot be started: ${message}`);
  });
  if (status === 0) return;
  const how = signal === null ? `failed with exit code ${status}` : `was terminated by ${signal}`;
  throw new EnvironmentError(`${program} ${how}: ${complaint()}`);
}

export function lastLines(output: string): string {
  const lines = output.split('\n').map((line) => line.trim());
  return lines
    .filter((line) => line !== '')
    .slice(-shownLines)
    .join(' | ');
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
