/** Formats of stored files have names such as "kafka-chaos/run/3". */
import { UsageError } from './errors.ts';

/** @throws UsageError if the file has a newer version of its format than this program knows */
export function refuseNewer(path: string, found: unknown, known: string): void {
  if (readNumber(found) > readNumber(known))
    throw new UsageError(
      `${path} was written by a newer version of kafka-chaos; update kafka-chaos to read it`,
    );
}

/** NaN if the file has no version. */
const readNumber = (format: unknown) => Number(/(?:^|\/)(\d+)$/.exec(String(format))?.[1]);
