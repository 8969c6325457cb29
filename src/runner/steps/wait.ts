import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { milliseconds } from '../experiment/data-file.ts';
import { defineStep } from './step.ts';

export const wait = defineStep({
  kind: 'wait',
  onlyWaits: true,
  summary: 'waits for a fixed time',
  schema: z.strictObject({
    do: z.literal('wait'),
    durationMs: milliseconds,
    isLongestPause: z.boolean().optional().describe('whether --longest-pause replaces the duration'),
  }),
  describe: ({ durationMs }) => `wait ${durationMs / 1000} s`,
  execute: ({ durationMs }, { signal }) => sleep(durationMs, undefined, { signal }),
});
