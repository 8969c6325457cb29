import { z } from 'zod';
import { EnvironmentError } from '../../base/errors.ts';
import { compareInventories, countInventory } from '../../kafka/compare-inventory.ts';
import { type Inventory, takeInventory } from '../../kafka/inventory.ts';
import { tryPermissions } from '../../kafka/permissions.ts';
import { adminTopicPrefix } from '../../workloads/admin-probe.ts';
import { groupPrefix } from '../../workloads/consumer.ts';
import { defineStep, type StepContext } from './step.ts';

export const compareInventory = defineStep({
  kind: 'compare-inventory',
  summary: 'compares topics, configurations, ACLs, quotas and offsets with their state after the seed step',
  schema: z.strictObject({
    do: z.literal('compare-inventory'),
    judged: z
      .boolean()
      .default(true)
      .describe('whether the differences that this step finds affect the outcome of the run'),
  }),
  describe: () =>
    'compare topics, configurations, ACLs, quotas and offsets with their state after the seed step',
  phase: 'fault',
  async execute({ judged }, { admin, cluster, seeded, emit }) {
    if (seeded === undefined) {
      throw new EnvironmentError('there is nothing to compare with; add a `seed` step before this step');
    }
    const inventory = await takeComparableInventory({ admin, cluster });
    const differences = compareInventories(seeded, inventory);
    if (judged) emit({ kind: 'inventory', compared: countInventory(inventory), differences });
    else if (differences.length > 0) {
      const what = `changed: ${differences.join('; ')}`;
      emit({ kind: 'note', what, inventoryChanges: differences });
    }
  },
});

/** Leaves out what the load changes: consumers commit offsets, and the admin probe creates and deletes topics. */
export async function takeComparableInventory({
  admin,
  cluster: { acls },
}: Pick<StepContext, 'admin' | 'cluster'>): Promise<Inventory> {
  const changing = { withoutGroups: [groupPrefix], withoutTopics: [adminTopicPrefix] };
  return {
    ...(await takeInventory(admin, changing)),
    ...(acls !== undefined &&
      acls.tried.size > 0 && { permissions: await tryPermissions(admin, acls.tried) }),
  };
}
