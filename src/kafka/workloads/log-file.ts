import { createWriteStream, type WriteStream } from 'node:fs';
import { maskText } from '../../base/secrets/mask-text.ts';

interface LogFile {
  write(line: string): void;
  /** The last lines, for error messages. */
  last(): readonly string[];
  close(): void;
}

/** Enough to reach the first line of a Java stack trace. */
const lastLines = 300;

/**
 * Writes lines with a time, in the format of Kafka's logs, so that reports find those around a fault. Without
 * a line, there is no file.
 */
export function openLogFile(path: string | undefined): LogFile {
  let file: WriteStream | undefined;
  const recent: string[] = [];
  return {
    write(printed) {
      const line = maskText(printed);
      // Without its log, the program continues.
      if (path !== undefined) file ??= createWriteStream(path).on('error', () => {});
      const time = new Date().toISOString().replace('.', ',').replace('Z', '');
      file?.write(line.startsWith('[2') ? `${line}\n` : `[${time}] INFO ${line}\n`);
      recent.push(line);
      if (recent.length > lastLines) recent.shift();
    },
    last: () => recent,
    close: () => file?.end(),
  };
}
