import { z } from 'zod';
import { validateReplication } from '../../../runner/steps/create-topics.ts';
import { defineStep } from '../../../runner/steps/step.ts';
import { findTopicDefaults, takeComparableInventory } from './compare-inventory.ts';
import { seedCluster } from './seed-cluster.ts';

const seededTopic = z.strictObject({
  name: z.string(),
  partitions: z.int().positive(),
  replicationFactor: z.int().positive(),
  config: z.record(z.string(), z.string()),
});

export const seed = defineStep({
  kind: 'seed',
  summary: 'fills the cluster with topics, configurations, ACLs, quotas and offsets',
  leavesTraces: true,
  schema: z.strictObject({ do: z.literal('seed'), topics: z.array(seededTopic).optional() }),
  describe: () => 'seed the cluster with topics, configurations, ACLs, quotas and offsets',
  validate: ({ topics = [] }, topology) =>
    topics
      .map((topic) => validateReplication(`seed: topic ${topic.name}`, topic, topology))
      .find((problem) => problem),
  topics: ({ topics = [] }) => topics.map(({ name }) => name),
  phase: 'fault',
  async execute({ topics }, context) {
    const { admin, cluster } = context;
    const hasUsers = (cluster.acls?.tried.size ?? 0) > 0;
    const contents = await seedCluster(admin, topics, { hasUsers, existing: new Set(context.teamTopics) });
    context.seeded = await takeComparableInventory(context);
    if (cluster.topology.mode === 'zk-to-kraft') context.topicDefaults = await findTopicDefaults(admin);
    context.emit({ kind: 'note', what: `seeded the cluster with ${contents}` });
  },
});
