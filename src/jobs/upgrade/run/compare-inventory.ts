import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { EnvironmentError } from '../../../base/errors.ts';
import { pluralize } from '../../../base/text/words.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import {
  compareInventories,
  compareItems,
  countInventory,
} from '../../../kafka/requests/compare-inventory.ts';
import { type Inventory, type Properties, takeInventory } from '../../../kafka/requests/inventory.ts';
import { adminTopicPrefix } from '../../../kafka/workloads/admin-probe.ts';
import { groupPrefix } from '../../../kafka/workloads/consumer.ts';
import { defineStep, type StepContext } from '../../../runner/steps/step.ts';
import { tryNewTopic } from './new-topic.ts';
import { tryPermissions } from './permissions.ts';
import { seededGroup } from './seed-cluster.ts';

export const compareInventory = defineStep({
  kind: 'compare-inventory',
  summary: 'compares topics, configurations, ACLs, quotas and offsets with their state after the seed step',
  schema: z.strictObject({
    do: z.literal('compare-inventory'),
    judged: z
      .boolean()
      .default(true)
      .describe('whether the differences that this step finds affect the outcome of the run'),
    newTopic: z
      .boolean()
      .optional()
      .describe('in a migration, also compare the partitions, replicas and settings that a new topic gets'),
  }),
  describe: () =>
    'compare topics, configurations, ACLs, quotas and offsets with their state after the seed step',
  phase: 'fault',
  async execute({ judged, newTopic }, { admin, cluster, seeded, topicDefaults, hasService, emit }) {
    if (seeded === undefined) {
      throw new EnvironmentError('there is nothing to compare with; add a `seed` step before this step');
    }
    const inventory = await takeComparableInventory({ admin, cluster });
    const differences = compareInventories(
      seeded,
      hasService ? ignoreServiceProgress(seeded, inventory) : inventory,
    );
    let compared = countInventory(inventory);
    if (newTopic && topicDefaults !== undefined) {
      const now = await findTopicDefaults(admin);
      const changes = compareItems('a new', { topic: topicDefaults }, { topic: now });
      differences.push(...changes.map(({ text }) => text));
      compared += `, the defaults of a new topic (${describeDefaults(now)})`;
    }
    if (judged) emit({ kind: 'inventory', compared, differences });
    else if (differences.length > 0) {
      const what = `changed: ${differences.join('; ')}`;
      emit({ kind: 'note', what, inventoryChanges: differences });
    }
  },
});

/**
 * A service commits offsets, and can create topics and groups at any time. An offset that moves backwards,
 * and anything that disappears, remains a difference.
 */
export function ignoreServiceProgress(before: Inventory, after: Inventory): Inventory {
  const listKnown = <T>(now: Record<string, T>, earlier: object): [string, T][] =>
    Object.entries(now).filter(([name]) => Object.hasOwn(earlier, name));
  const groups = listKnown(after.groups, before.groups).map(([group, offsets]) => {
    if (group === seededGroup) return [group, offsets];
    const earlier = before.groups[group]!;
    const capped = listKnown(offsets, earlier).map(([name, offset]) => [
      name,
      Number(offset) > Number(earlier[name]) ? earlier[name] : offset,
    ]);
    return [group, Object.fromEntries(capped)];
  });
  return {
    ...after,
    topics: Object.fromEntries(listKnown(after.topics, before.topics)),
    groups: Object.fromEntries(groups),
  };
}

/** The prefix keeps the topic out of the inventory. */
export const findTopicDefaults = (admin: Admin): Promise<Properties> =>
  tryNewTopic(admin, `${adminTopicPrefix}${randomUUID()}`);

const describeDefaults = (topic: Properties): string =>
  [
    pluralize(Number(topic['partition count']), 'partition'),
    pluralize(Number(topic['replication factor']), 'replica'),
    `min.insync.replicas=${topic['min.insync.replicas']}`,
  ].join(', ');

/**
 * Leaves out what the load changes: consumers commit offsets, and the admin probe creates and deletes topics.
 */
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
