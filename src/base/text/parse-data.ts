/** Checks data that people wrote, and says in one sentence what is wrong with it. */
import type { z } from 'zod';
import { UsageError } from '../errors.ts';

/**
 * @param source begins the message, such as the name of the file
 * @throws UsageError about the first problem, such as "x.ts: steadyMs: must be more than 0, not -5"
 */
export function parseData<Schema extends z.ZodType>(
  schema: Schema,
  data: unknown,
  source: string,
  noun: string,
): z.output<Schema> {
  // A schema that words its own errors keeps them.
  const parsed = schema.safeParse(data, { error: describeIssue });
  if (parsed.success) return parsed.data;
  const issue = parsed.error.issues[0]!;
  const field = issue.path.length === 0 ? `the ${noun}` : issue.path.join('.');
  throw new UsageError(`${source}: ${field}: ${issue.message}`);
}

export function describeIssue(issue: z.core.$ZodRawIssue): string | undefined {
  switch (issue.code) {
    case 'invalid_type':
      return issue.input === undefined
        ? 'is missing'
        : `must be ${withArticle(issue.expected)}, not ${shorten(issue.input)}`;
    case 'too_small':
      if (issue.origin === 'array') return 'must not be empty';
      return `must be ${issue.inclusive ? 'at least' : 'more than'} ${issue.minimum}, not ${shorten(issue.input)}`;
    case 'too_big':
      return `must be ${issue.inclusive ? 'at most' : 'less than'} ${issue.maximum}, not ${shorten(issue.input)}`;
    case 'unrecognized_keys':
      return `has an unknown field ${issue.keys.map((key) => `"${key}"`).join(', ')}`;
    case 'invalid_value':
      return typeof issue.input !== 'string' && issue.values.includes(String(issue.input))
        ? `must be a string: put ${issue.input} in quotes`
        : `must be one of ${issue.values.join(', ')}, not ${shorten(issue.input)}`;
    default:
      return undefined;
  }
}

function withArticle(type: string): string {
  if (type === 'int') return 'a whole number';
  return `${/^[aeio]/.test(type) ? 'an' : 'a'} ${type}`;
}

function shorten(value: unknown): string {
  const text = JSON.stringify(value) ?? String(value);
  return text.length > 40 ? `${text.slice(0, 40)}…` : text;
}
