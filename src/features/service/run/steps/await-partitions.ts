/**
 * Most libraries look for new partitions every five minutes, which is no defect, but too long for a night. A
 * restart shows in seconds where the service begins to read them.
 */
import { z } from 'zod';
import { UsageError } from '../../../../base/errors.ts';
import { milliseconds } from '../../../../runner/experiment/data-file.ts';
import type { CheckedUse } from '../../../../runner/fault-use.ts';
import { injectFault } from '../../../../runner/steps/inject.ts';
import { defineStep } from '../../../../runner/steps/step.ts';

const shutdown: CheckedUse = { fault: 'stop-service', with: { instance: 1, allInstances: true } };

export const awaitPartitions = defineStep({
  kind: 'await-partitions',
  summary: 'waits until the service has noticed the partitions of add-partitions',
  schema: z.strictObject({
    do: z.literal('await-partitions'),
    atMostMs: milliseconds.describe('after this time, the next step begins anyway'),
    mayRestart: z
      .boolean()
      .default(true)
      .describe(
        'whether a service that may still be waiting for its next metadata refresh is then restarted',
      ),
  }),
  describe: ({ atMostMs, mayRestart }) =>
    `wait until the service reads the new partitions, at most ${atMostMs / 1000} s${mayRestart ? ', and restart it if its next metadata refresh may be minutes away' : ''}`,
  faults: ({ mayRestart }) => (mayRestart ? [shutdown] : []),
  async execute({ atMostMs, mayRestart }, context) {
    const { service, faults, enter } = context;
    if (service === undefined) throw new UsageError('await-partitions needs a service with input and output');
    const { topics } = service;
    if ((await topics.untilNoticed(atMostMs)) || !mayRestart || !topics.mayNoticeLater()) return;
    await injectFault(shutdown, context, { optional: false });
    enter('healing');
    await faults.heal(shutdown);
  },
});
