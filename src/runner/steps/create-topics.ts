import { z } from 'zod';
import { pluralize } from '../../base/text/words.ts';
import { createTopics as createAll, openBulkConnections } from '../../kafka/requests/topics.ts';
import { findNodes, type Topology } from '../../model/cluster/topology.ts';
import { defineStep, type StepContext } from './step.ts';

export const topicsShape = {
  count: z.int().positive(),
  partitions: z.int().positive().default(1).describe('the partitions of each topic'),
  replicationFactor: z.int().positive().default(3),
};
type Topics = z.output<z.ZodObject<typeof topicsShape>>;

export const createTopics = defineStep({
  kind: 'create-topics',
  summary: 'creates topics, and waits until every partition has a leader',
  leavesTraces: true,
  schema: z.strictObject({ do: z.literal('create-topics'), ...topicsShape }),
  describe: (topics) =>
    `create ${describeTopics(topics)}, 100 per request, and wait until every partition has a leader`,
  validate: (topics, topology) => validateReplication('create-topics', topics, topology),
  phase: 'fault',
  execute: (topics, context) =>
    timeTopics(topics, context, async (...how) => {
      const { requests, acceptedMs } = await createAll(...how);
      return `${requests} requests, all accepted after ${Math.round(acceptedMs)} ms`;
    }),
});

/** "1,000 topics of 1 partition, 3 replicas each". */
export function describeTopics({ count, partitions, replicationFactor }: Topics): string {
  return `${pluralize(count, 'topic')} of ${pluralize(partitions, 'partition')}, ${pluralize(replicationFactor, 'replica')} each`;
}

/** @param name begins the sentence */
export function validateReplication(
  name: string,
  { replicationFactor }: { replicationFactor: number },
  topology: Topology,
): string | undefined {
  const brokers = findNodes(topology, 'broker').length;
  return replicationFactor > brokers
    ? `${name}: ${replicationFactor} replicas need ${replicationFactor} brokers, but the cluster has ${brokers}`
    : undefined;
}

/** Runs work on topics with new names, and reports how long it took. */
export async function timeTopics(
  topics: Topics & { do: 'create-topics' | 'churn-topics' },
  { cluster, topic, signal, clock, emit }: StepContext,
  work: (...how: Parameters<typeof createAll>) => Promise<string>,
): Promise<void> {
  const connections = openBulkConnections(cluster.access);
  const beganNs = clock.now();
  // The time makes the names unique if a method has several of these steps.
  const prefix = `${topic}-${Math.round(beganNs / 1e6)}`;
  try {
    const how = await work(connections, { ...topics, prefix }, signal);
    const tookMs = Math.round((clock.now() - beganNs) / 1e6);
    emit({ kind: 'action', what: topics.do, tookMs, detail: `${describeTopics(topics)}; ${how}` });
  } finally {
    await connections.close();
  }
}
