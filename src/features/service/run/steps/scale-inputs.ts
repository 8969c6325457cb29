import { z } from 'zod';
import { UsageError } from '../../../../base/errors.ts';
import { defineStep } from '../../../../runner/steps/step.ts';

export const scaleInputs = defineStep({
  kind: 'scale-inputs',
  summary: 'changes the rate of inputs, so that the service is idle or falls behind',
  schema: z.strictObject({
    do: z.literal('scale-inputs'),
    factor: z
      .number()
      .min(0)
      .max(100)
      .describe('a multiple of the usual rate; 0 also waits until the earlier inputs have come out'),
  }),
  describe: ({ factor }) =>
    factor === 0
      ? 'pause the inputs'
      : `write inputs at ${factor === 1 ? '' : `${factor} times `}the usual rate`,
  async execute({ factor }, { service }) {
    if (service === undefined) throw new UsageError('scale-inputs needs a service with input and output');
    await service.scaleInputs(factor);
  },
});
