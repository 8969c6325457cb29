import { z } from 'zod';
import { waitUntilWritable } from '../conditions.ts';
import { milliseconds } from '../experiment/data-file.ts';
import { defineStep } from './step.ts';

export const awaitWritable = defineStep({
  kind: 'await-writable',
  usualMs: 8_000,
  onlyWaits: true,
  summary: 'waits until all partitions accept writes',
  schema: z.strictObject({
    do: z.literal('await-writable'),
    atMostMs: milliseconds.describe('after this time, the next step begins anyway'),
  }),
  describe: ({ atMostMs }) =>
    `wait until every partition has acknowledged writes for 3 s, at most ${atMostMs / 1000} s`,
  async execute({ atMostMs }, { probe, clock, signal }) {
    await waitUntilWritable(probe, clock, atMostMs, signal);
  },
});
