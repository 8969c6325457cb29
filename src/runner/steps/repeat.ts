import { z } from 'zod';
import { defineStep } from './step.ts';

export const repeat = defineStep({
  kind: 'repeat',
  summary: 'repeats a list of steps several times',
  schema: z.strictObject({ do: z.literal('repeat'), times: z.int().positive() }),
  nested: 'steps',
  expand: ({ times }, _, expandNested) => Array.from({ length: times }, expandNested).flat(),
});
