/** Checks the fields of a YAML document, whose values are all strings. */
import { z } from 'zod';
import { describeIssue } from '../../base/text/parse-data.ts';
import { lineError, type YamlDocument } from '../../base/text/parse-yaml.ts';

export interface Resource extends Pick<YamlDocument, 'findLine'> {
  data: Record<string, unknown>;
}

export const count = z.string().regex(/^\d+$/, 'must be a whole number').transform(Number);
export const flag = z.enum(['true', 'false']).transform((text) => text === 'true');

/** A map that may be missing, or be written without a value. */
export const optionalMap = <Schema extends z.ZodType>(schema: Schema) =>
  z.preprocess((value) => value || undefined, schema.optional());

/** @throws UsageError with the line and the field of the first problem */
export function parseResource<Schema extends z.ZodType>(
  schema: Schema,
  { data, findLine }: Resource,
): z.output<Schema> {
  const parsed = schema.safeParse(data, { error: describeIssue });
  if (parsed.success) return parsed.data;
  const { path, message } = parsed.error.issues[0]!;
  throw lineError(findLine(path), `${path.join('.')}: ${message}`);
}
