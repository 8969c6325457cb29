import { z } from 'zod';
import { UsageError } from '../../../../base/errors.ts';
import { milliseconds } from '../../../../runner/experiment/data-file.ts';
import { defineStep } from '../../../../runner/steps/step.ts';

export const awaitOutput = defineStep({
  kind: 'await-output',
  summary: 'waits until the service produces output for new records of every input partition',
  schema: z.strictObject({
    do: z.literal('await-output'),
    atMostMs: milliseconds.describe('after this time, the next step begins anyway'),
    isRequired: z
      .boolean()
      .optional()
      .describe('without output, the method ends, so that no later step revives a service that is stuck'),
  }),
  describe: ({ atMostMs }) =>
    `wait until the service produces output for new records, at most ${atMostMs / 1000} s`,
  async execute({ atMostMs, isRequired }, { service, emit }) {
    if (service === undefined)
      throw new UsageError(
        'await-output needs a service with input and output; add --built-in-service or --input',
      );
    if (await service.untilFlowing(atMostMs)) return true;
    const what = `the service did not produce output for new records within ${atMostMs / 1000} s`;
    emit({ kind: 'note', what: isRequired ? `${what}, so the remaining steps were left out` : what });
    if (isRequired) service.skipSteps();
    return !isRequired;
  },
});
