import { z } from 'zod';
import { churnTopics as churnAll } from '../../kafka/requests/topics.ts';
import { describeTopics, timeTopics, topicsShape, validateReplication } from './create-topics.ts';
import { defineStep } from './step.ts';

export const churnTopics = defineStep({
  kind: 'churn-topics',
  summary: 'creates topics, and deletes them again',
  leavesTraces: true,
  schema: z.strictObject({ do: z.literal('churn-topics'), ...topicsShape }),
  describe: (topics) =>
    `create ${describeTopics(topics)}, one at a time, and delete each as soon as it has a leader`,
  validate: (topics, topology) => validateReplication('churn-topics', topics, topology),
  phase: 'fault',
  execute: (topics, context) =>
    timeTopics(topics, context, async (...how) => {
      await churnAll(...how);
      return 'created one at a time and deleted';
    }),
});
