import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { EnvironmentError } from '../../../base/errors.ts';
import { restoreLeaders } from '../../../kafka/requests/administration.ts';
import { milliseconds } from '../../../runner/experiment/data-file.ts';
import { defineStep } from '../../../runner/steps/step.ts';

/** Two reports of the load generator. */
const calmForMs = 2_000;

export const awaitLoad = defineStep({
  kind: 'await-load',
  usualMs: 60_000,
  summary: 'waits until the producers, consumers and replicas of the load have caught up',
  schema: z.strictObject({
    do: z.literal('await-load'),
    atMostMs: milliseconds,
    electPreferred: z
      .boolean()
      .default(false)
      .describe('then make the preferred replica of every partition its leader'),
  }),
  describe: ({ atMostMs, electPreferred }) =>
    `wait until everything has caught up with the load, at most ${atMostMs / 1000} s${electPreferred ? ', and elect the preferred leaders' : ''}`,
  async execute({ atMostMs, electPreferred }, { load, admin, signal }) {
    if (load === undefined) throw new EnvironmentError('the run has no load; add --load');
    // What the previous step did has to show in the reports first.
    await sleep(calmForMs, undefined, { signal });
    await load.waitUntilCaughtUp(atMostMs, calmForMs);
    if (electPreferred) await restoreLeaders(admin);
  },
});
