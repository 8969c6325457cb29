import { z } from 'zod';
import { faults } from '../../faults/index.ts';
import { defineStep } from './step.ts';

export const heal = defineStep({
  kind: 'heal',
  summary: 'heals all faults, or only the most recent fault of one kind',
  schema: z.strictObject({
    do: z.literal('heal'),
    only: z
      .lazy(() => z.enum(faults.map(({ kind }) => kind)))
      .optional()
      .describe('the name of a fault, such as kill'),
  }),
  describe: ({ only }) =>
    only === undefined ? 'heal all faults, the most recent first' : `heal the most recent ${only} fault`,
  phase: 'healing',
  execute: ({ only }, context) => context.faults.heal(only),
});
