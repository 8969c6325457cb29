/**
 * Notices output that was lost, such as on a full disk. Node reports that only as an event, or not at all.
 */
import { fstatSync, writeFileSync } from 'node:fs';

/**
 * Observes standard output and standard error. No error ends the process, because the command still has to
 * heal its faults and clean up.
 * @returns a function that waits for pending writes, and says why output was lost; undefined if none was
 */
export function observeStandardStreams(): () => Promise<string | undefined> {
  const streams = Object.entries({ 'standard output': process.stdout, 'standard error': process.stderr });
  let failure: string | undefined;
  for (const [name, stream] of streams) {
    stream.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      // The reader wants no more, as in `| head`.
      if (code !== 'EPIPE') failure ??= `cannot write to ${name}: ${message}`;
    });
    if (fstatSync(stream.fd).isFile()) stream._write = (chunk, _, done) => writeAll(stream.fd, chunk, done);
  }
  return async () => {
    // Writes to a pipe can be asynchronous, and process.exit would cut them off.
    await Promise.all(streams.map(([, stream]) => new Promise((done) => stream.write('', done))));
    return failure;
  };
}

/** Node's own stream ignores it if a file takes only a part of a chunk. */
function writeAll(fd: number, chunk: Buffer, done: (error?: Error) => void): void {
  try {
    writeFileSync(fd, chunk);
  } catch (error) {
    done(error as Error);
    return;
  }
  done();
}
