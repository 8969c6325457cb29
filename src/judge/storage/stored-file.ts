import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { z } from 'zod';
import { translate } from '../../base/compatibility/formats.ts';
import { UsageError } from '../../base/errors.ts';
import { refuseNewer } from '../../base/format-version.ts';
import { memoizeByObject } from '../../base/memoize.ts';
import { maskData } from '../../base/secrets/mask-data.ts';

/**
 * @param version the present version of the format, such as "kafka-chaos/run/3"
 * @param mask removes the secrets that an earlier version has stored
 * @throws UsageError if the file is missing or damaged, or if a newer kafka-chaos wrote it
 */
export function readStored<T extends z.ZodType>(
  path: string,
  schema: T,
  version: string,
  mask: (data: z.output<T>) => z.output<T> = maskData,
): z.output<T> {
  const stored = readJson(path);
  refuseNewer(path, (stored as { schema?: unknown } | null)?.schema, version);
  const result = chooseParser(schema).safeParse(translate(stored));
  if (result.success) return mask(result.data);
  const { path: field, message } = result.error.issues[0]!;
  throw new UsageError(
    `${path} is damaged, or was written by an incompatible version: ${field.join('.')}: ${message}`,
  );
}

/** Compiling the schema of a run takes about 0.1 s, which pays only for more files than a baseline has. */
const compileAfter = 500;
const getUse = memoizeByObject((schema: z.ZodType) => ({ count: 0, parser: schema }));

function chooseParser<T extends z.ZodType>(schema: T): T {
  const use = getUse(schema);
  if (++use.count === compileAfter) use.parser = z.compile(schema);
  return use.parser as T;
}

function readJson(path: string): unknown {
  try {
    const bytes = readFileSync(path);
    return JSON.parse((path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString());
  } catch (error) {
    throw new UsageError(`${path} cannot be read: ${(error as Error).message}`);
  }
}

/** @returns undefined if `read` finds a damaged file */
export function unlessDamaged<T>(read: () => T, report?: (error: UsageError) => void): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    report?.(error);
    return undefined;
  }
}
