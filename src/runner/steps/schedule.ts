/** Faults with their times. They may overlap, and each is healed by itself. */
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { allSettledOrThrow } from '../../base/promises.ts';
import { milliseconds } from '../experiment/data-file.ts';
import { type CheckedUse, describeUse, type FaultUse, useSchema, validateUse } from '../fault-use.ts';
import { injectFault } from './inject.ts';
import { attempt, defineStep } from './step.ts';

const times = {
  atMs: z.int().nonnegative().describe('when the fault starts, counted from the start of the step'),
  forMs: milliseconds.describe('how long the fault lasts'),
};
export type ScheduledFault = CheckedUse & { atMs: number; forMs: number };

/** How long nodes that have returned go on without those that are still down. */
const settleMs = 5_000;

export const schedule = defineStep({
  kind: 'schedule',
  summary: 'injects faults at specified times, and heals each one after its own duration',
  schema: z.strictObject({
    do: z.literal('schedule'),
    optional: z
      .boolean()
      .default(false)
      .describe('skip faults that cannot be injected at their scheduled time'),
    healInOrder: z
      .boolean()
      .default(false)
      .describe('keep each fault active until the previous fault is healed, however long that takes'),
    faults: z
      .array(useSchema(times) as z.ZodType<ScheduledFault, FaultUse & { atMs: number; forMs: number }>)
      .nonempty(),
  }),
  describe: ({ faults, healInOrder }, topology) =>
    faults
      .map((each) => `after ${each.atMs / 1000} s for ${each.forMs / 1000} s: ${describeUse(each, topology)}`)
      .join('\n') + (healInOrder ? '\neach fault stays active until the previous fault is healed' : ''),
  validate: ({ faults }, topology, partitions) =>
    faults.map((use) => validateUse(use, topology, partitions)).find((problem) => problem),
  faults: ({ faults }) => faults,
  async execute({ faults, optional, healInOrder }, context) {
    const { signal, cluster } = context;
    // One after the other, because a fault chooses its target by what the earlier ones have damaged.
    let injecting = Promise.resolve(true);
    const execute = async (use: ScheduledFault, earlier: Promise<unknown>) => {
      await sleep(use.atMs, undefined, { signal });
      const task = describeUse(use, cluster.topology);
      const inject = () => injectFault(use, context, { optional });
      injecting = injecting.then(() =>
        attempt(context, { task, fault: use.fault }, inject, { isFailureExpected: optional }),
      );
      if (!(await injecting)) return;
      await sleep(use.forMs, undefined, { signal });
      if (healInOrder) {
        await earlier;
        await sleep(settleMs, undefined, { signal });
      }
      context.enter('healing');
      await context.faults.heal(use);
    };
    let earlier = Promise.resolve();
    const all = faults.map((use) => {
      const healed = execute(use, earlier);
      earlier = healed.catch(() => {});
      return healed;
    });
    await allSettledOrThrow(all);
  },
});
