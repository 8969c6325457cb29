/** Random faults, some of them at the same time. The same seed gives the same faults. */
import { z } from 'zod';
import type { LinkTarget } from '../../model/cluster/link-targets.ts';
import type { NodeTarget } from '../../model/cluster/targets.ts';
import { milliseconds } from '../experiment/data-file.ts';
import { type CheckedUse, type FaultUse, useSchema, validateUse } from '../fault-use.ts';
import type { heal } from './heal.ts';
import type { inject } from './inject.ts';
import { defineStep } from './step.ts';
import type { wait } from './wait.ts';

/** These targets are known in every state of the cluster: no node has to be asked for them. */
const nodeTargets: readonly NodeTarget[] = [
  { any: 1, of: 'broker' },
  { any: 1, of: 'quorum' },
  { minorityOf: 'quorum' },
];

const linkTargets: readonly LinkTarget[] = [
  { isolate: { any: 1, of: 'broker' }, clients: false },
  { isolate: { any: 1, of: 'quorum' }, clients: false },
  { from: { any: 1, of: 'broker' }, to: 'others' },
  { between: { any: 1, of: 'broker' }, and: { allOf: 'quorum' } },
  { between: 'clients', and: { any: 1, of: 'broker' } },
  { bridge: 'broker' },
];

/** Faults that healing undoes completely: they damage nothing on disk. */
const nodeFaults: readonly Omit<CheckedUse, 'target'>[] = [
  { fault: 'kill', with: {} },
  { fault: 'stop', with: { withinMs: 180_000 } },
  { fault: 'restart', with: { by: 'SIGKILL', withinMs: 180_000 } },
  { fault: 'pause', with: {} },
  { fault: 'disconnect', with: {} },
  { fault: 'cpu-starve', with: { cpus: 0.05 } },
  { fault: 'out-of-memory', with: {} },
];

const linkFaults: readonly Omit<CheckedUse, 'target'>[] = [
  { fault: 'latency', with: { latencyMs: 200, jitterMs: 100, direction: 'both' } },
  { fault: 'bandwidth', with: { kilobytesPerSecond: 20, direction: 'answers' } },
  { fault: 'blackhole', with: { direction: 'both' } },
  { fault: 'reset', with: { afterMs: 0 } },
  { fault: 'slice', with: { bytes: 100, delayMs: 5, direction: 'answers' } },
  { fault: 'limit-data', with: { bytes: 10_000 } },
  { fault: 'cut', with: {} },
  { fault: 'partition', with: { as: 'silence' } },
  { fault: 'flap', with: { of: { fault: 'cut', with: {} }, onMs: 700, offMs: 700 } },
];

export const defaultChoices: readonly CheckedUse[] = [
  ...nodeFaults.flatMap((fault) => nodeTargets.map((target) => ({ ...fault, target }))),
  ...linkFaults.flatMap((fault) => linkTargets.map((target) => ({ ...fault, target }))),
];

type ScheduledStep = z.output<(typeof inject | typeof wait | typeof heal)['schema']>;

export const random = defineStep({
  kind: 'random',
  summary: 'injects random faults; the same seed gives the same faults',
  schema: z.strictObject({
    do: z.literal('random'),
    rounds: z.int().positive().default(5),
    atOnce: z.int().positive().default(2).describe('how many faults may be active at the same time'),
    waitMs: z
      .strictObject({ atLeast: milliseconds, atMost: milliseconds })
      .refine(({ atLeast, atMost }) => atLeast <= atMost, { error: 'atLeast is greater than atMost' })
      .default({ atLeast: 2_000, atMost: 6_000 })
      .describe('how long to wait after each fault'),
    choices: z
      .array(useSchema({}) as z.ZodType<CheckedUse, FaultUse>)
      .nonempty()
      .optional()
      .describe('the faults to choose from; by default, faults of nodes and links that damage no data'),
  }),
  validate: ({ choices = [] }, topology, partitions) =>
    choices.map((use) => validateUse(use, topology, partitions)).find((problem) => problem),
  faults: ({ choices = defaultChoices }) => choices,
  expand({ rounds, atOnce, waitMs, choices = defaultChoices }, chance) {
    const steps: ScheduledStep[] = [];
    let active = 0;
    for (let round = 0; round < rounds; round++) {
      // The kind is chosen before the target: otherwise faults with more targets would come more often.
      const kind = chance.pick([...new Set(choices.map(({ fault }) => fault))]);
      const use = chance.pick(choices.filter(({ fault }) => fault === kind));
      steps.push({ do: 'inject', optional: true, ...use });
      steps.push({ do: 'wait', durationMs: chance.between(waitMs.atLeast, waitMs.atMost) });
      active++;
      if (active >= atOnce || chance.between(0, 1) === 0) {
        steps.push({ do: 'heal' });
        active = 0;
      }
    }
    if (active > 0) steps.push({ do: 'heal' });
    return steps;
  },
});
