/**
 * A program that runs in a container or in another process, with lines as its input and output. It ends when
 * its input is closed.
 */
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { EnvironmentError } from './errors.ts';
import type { Launched } from './launch.ts';

export interface RemoteProgram {
  send(line: string): void;
  onLine(listener: (line: string) => void): void;
  /** @throws EnvironmentError with the program's last error if it ends without any output */
  readFirstLine(): Promise<string>;
  /** Resolves with the last line of its errors, which may be empty. */
  ended: Promise<string>;
  hasEnded(): boolean;
  end(): Promise<void>;
}

export function connectProgram(
  streams: { input: Writable; output: Readable; errors: Readable },
  { closed, end }: { closed: Promise<unknown>; end(): Promise<void> },
): RemoteProgram {
  let lastError = '';
  let hasEnded = false;
  createInterface({ input: streams.errors }).on('line', (line) => {
    // kubectl adds the exit code to the message of the program.
    if (lastError === '' || !line.startsWith('command terminated with')) lastError = line;
  });
  // A program that has ended is reported by `ended`.
  streams.input.on('error', () => {});
  const ended = closed.then(() => {
    hasEnded = true;
    return lastError;
  });
  const lines = createInterface({ input: streams.output });
  const firstLine = new Promise<string>((resolve) => lines.once('line', resolve));
  return {
    send: (line) => void streams.input.write(`${line}\n`),
    onLine: (listener) => void lines.on('line', listener),
    async readFirstLine() {
      const line = await Promise.race([firstLine, ended.then(() => undefined)]);
      if (line === undefined) throw new EnvironmentError(lastError || 'the program exited without a message');
      return line;
    },
    ended,
    hasEnded: () => hasEnded,
    end,
  };
}

/** @param graceMs how long the process may take to exit after its input was closed */
export function connectProcess({ child, closed, endInput }: Launched, graceMs: number): RemoteProgram {
  const streams = { input: child.stdin!, output: child.stdout!, errors: child.stderr! };
  return connectProgram(streams, { closed, end: () => endInput(graceMs) });
}
