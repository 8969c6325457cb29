/** A refused connection leaves no trace, so only the time tells when a starting service has tried one. */
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { defineStep } from '../../../../runner/steps/step.ts';

export const awaitStart = defineStep({
  kind: 'await-start',
  summary: 'waits for as long as the service needed from its first start to its first request',
  schema: z.strictObject({ do: z.literal('await-start') }),
  describe: () => 'wait for as long as the service needs to start',
  execute: (_, { service, signal }) => sleep(service?.startMs ?? 0, undefined, { signal }),
});
