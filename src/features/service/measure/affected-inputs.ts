/** Which inputs were lost, duplicated or left waiting, so that a team can search its logs for them. */
import { z } from 'zod';
import type { EventOf } from '../../../model/history/entry.ts';
import { count } from '../../../model/history/measures/schema.ts';
import { isMissing, listStops, type TrackedInput } from './ledger.ts';

/** It is beside run.json, and lists all of them. */
export const affectedFileName = 'affected-inputs.tsv';

const results = ['lost', 'duplicated', 'stuck', 'missing'] as const;

export const affectedInput = z.object({
  result: z
    .enum(results)
    .describe(
      'If the service is stuck, "stuck" is the input at which a partition stopped, and "missing" any other input without output',
    ),
  id: z.string().optional().describe('Its id, as it appears in the record; missing for earlier histories'),
  source: z.string().describe('Its partition, or "HTTP" for a request that was not found in a topic'),
  offset: z.int().optional().describe('Its offset; missing if unknown'),
  copies: count('How often it appeared in the output'),
});
export type AffectedInput = z.output<typeof affectedInput>;

/** @param inputs in the order in which they were sent */
export function listAffected(
  inputs: readonly TrackedInput[],
  state: EventOf<'pipeline-ended'>['state'] | undefined,
  firstId: string | undefined,
): AffectedInput[] {
  const stops = new Set(listStops(inputs));
  const findResult = (input: TrackedInput): AffectedInput['result'] | undefined => {
    if (!isMissing(input)) return input.copies > 1 ? 'duplicated' : undefined;
    if (state === 'stuck') return stops.has(input) ? 'stuck' : 'missing';
    return state === 'caught-up' ? 'lost' : undefined;
  };
  return inputs.flatMap((input) => {
    const { number, source, offset, copies } = input;
    const result = findResult(input);
    if (result === undefined || input.isInterchangeable) return [];
    const id = input.id ?? (firstId && `${firstId.slice(0, -String(number).length)}${number}`);
    return { result, ...(id && { id }), source, ...(offset !== undefined && { offset }), copies };
  });
}

export const selectFirst = (all: readonly AffectedInput[]): AffectedInput[] =>
  results.flatMap((result) => all.filter((each) => each.result === result).slice(0, 3));
