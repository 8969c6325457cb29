import { nameFirstInputs } from './answer.ts';
import { explainDamage, findDamage } from './failure.ts';
import type { ServiceResult } from './library.ts';

/**
 * Whether a service has kept a guarantee. A failure has the same cause and advice as that of a run.
 * @throws Error if that is inconclusive, so that a test with `not` fails, too
 */
export function describeGuarantee(result: ServiceResult): { pass: boolean; message(): string } {
  const { violations, lostByKafka, answer, logFile } = result;
  if (violations === null) throw new Error(`inconclusive: ${answer}`);
  const { evidence = [], advice = [] } = violations > 0 ? explainDamage(findDamage(result)) : {};
  const lines = [
    answer,
    ...(evidence.length > 0 ? [`Why: ${evidence.join('; ')}`] : []),
    ...advice.map((text) => `What to do: ${text}`),
    ...nameFirstInputs(result).map(([label, text]) => `${label}: ${text}`),
    ...(logFile === undefined ? [] : [`Log: ${logFile}`]),
  ];
  return { pass: violations + lostByKafka === 0, message: () => lines.join('\n') };
}
