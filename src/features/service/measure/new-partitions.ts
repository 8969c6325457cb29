import { z } from 'zod';
import { count } from '../../../model/history/measures/schema.ts';
import type { RecordedEvidence } from '../causes/evidence.ts';
import { growthObstacles } from '../events.ts';

export const newPartitions = z.object({
  sources: z.array(z.string()).describe('The new input partitions'),
  inputs: count('Inputs that were written to them'),
  wasRestarted: z.boolean().describe('Whether kafka-chaos restarted the service after they were added'),
  obstacle: z
    .enum(growthObstacles)
    .optional()
    .describe(
      'Why none were added: the service has state for each key, or it does not read the input itself',
    ),
});

export function measureNewPartitions(
  evidence: Omit<RecordedEvidence, 'wire'>,
): z.output<typeof newPartitions> | undefined {
  if (evidence.addedPartitions === undefined) return undefined;
  const { sources, obstacle, timeNs } = evidence.addedPartitions;
  return {
    sources,
    inputs: evidence.inputs.filter(({ source }) => sources.includes(source)).length,
    wasRestarted: evidence.interruptions.some(({ by, fromNs }) => by === 'SIGTERM' && fromNs > timeNs),
    ...(obstacle && { obstacle }),
  };
}
