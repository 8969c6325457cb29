import { z } from 'zod';

export const doubt = z
  .object({
    kind: z.enum([
      'disturbed',
      'incomplete',
      'noise',
      'saturated',
      'slow-service',
      'prolonged',
      'brief',
      'unmeasured',
      'slow-polls',
      'ongoing',
      'throttled',
      'stalled',
      'slow-probe',
      'over-budget',
      'imprecise',
    ]),
    hiddenMs: z.number().optional().describe('How much of an outage it can hide or add, in ms'),
  })
  .describe('Why the expectation is inconclusive; missing in files from earlier versions of kafka-chaos');

export type Doubt = z.output<typeof doubt>;
