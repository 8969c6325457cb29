/** Injects a fault. The next step begins when the effect of the fault is proved. */
import { z } from 'zod';
import { type CheckedUse, describeUse, useSchema, validateUse } from '../fault-use.ts';
import { NoTargetError, resolve } from '../targets/resolve.ts';
import { findRoles } from '../targets/roles.ts';
import { attempt, defineStep, type StepContext } from './step.ts';

export const inject = defineStep({
  kind: 'inject',
  summary: 'injects a fault, and verifies that it has taken effect',
  schema: useSchema({
    do: z.literal('inject'),
    optional: z
      .boolean()
      .default(false)
      .describe('skip the fault, instead of failing, if no healthy node or link matches its target'),
  }),
  describe: (step, topology) =>
    describeUse(step, topology) + (step.optional ? ', if a healthy target is left' : ''),
  validate: validateUse,
  faults: (step) => [step],
  execute: (step, context) =>
    attempt(context, { task: describeUse(step, context.cluster.topology), fault: step.fault }, async () => {
      await injectFault(step, context, step);
    }),
});

/**
 * @param options.optional whether to go on without the fault if no target is left
 * @returns whether the fault was injected
 * @throws if its effect cannot be proved
 */
export async function injectFault(
  use: CheckedUse,
  context: StepContext,
  { optional }: { optional: boolean },
): Promise<boolean> {
  const { cluster, view, random, faults } = context;
  const { topology } = cluster;
  const damaged = faults.damaged();
  try {
    const serviceGroup = context.userService?.group;
    const resolved = await resolve(use, {
      topology,
      view,
      random,
      damaged,
      serviceGroup,
      careful: optional,
    });
    const roles = await findRoles(resolved.nodes, view, context);
    context.enter('fault');
    await faults.inject(use, context, { ...resolved, facts: { ...resolved.facts, ...roles } });
    return true;
  } catch (error) {
    if (!(optional && error instanceof NoTargetError)) throw error;
    context.emit({ kind: 'note', what: `skipped: ${error.message}` });
    return false;
  }
}
