import { explainCause } from './causes/explain-cause.ts';
import type { ServiceResult } from './library.ts';

/**
 * Whether a service has kept a guarantee.
 * @throws Error if that is inconclusive, so that a test with `not` fails, too
 */
export function describeGuarantee({ violations, lostByKafka, answer, causes, expect }: ServiceResult): {
  pass: boolean;
  message(): string;
} {
  if (violations === null) throw new Error(`inconclusive: ${answer}`);
  const explanations = causes
    .map((cause) => explainCause(cause, expect))
    .flatMap(({ evidence, advice }) => [`Cause: ${evidence}`, `What to do: ${advice}`]);
  return { pass: violations + lostByKafka === 0, message: () => [answer, ...explanations].join('\n') };
}
