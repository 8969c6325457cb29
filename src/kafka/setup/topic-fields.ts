/** The fields of a topic in the user's files. All values are read as text. */
import { z } from 'zod';
import type { TopicSpec } from '../requests/topics.ts';

export interface LocatedTopic extends TopicSpec {
  line: number;
}

const nameRule = 'must be a topic name: up to 249 characters from a-z, A-Z, 0-9, ".", "_" and "-"';

function wholeNumber(max: number) {
  const message = `must be a whole number from 1 to ${max}`;
  return z
    .string(message)
    .regex(/^[0-9]{1,9}$/, message)
    .transform(Number)
    .refine((value) => value >= 1 && value <= max, message);
}

export const topicFields = {
  // The same rule as in org.apache.kafka.common.internals.Topic.
  name: z.string(nameRule).regex(/^(?!\.{1,2}$)[a-zA-Z0-9._-]{1,249}$/, nameRule),
  partitions: wholeNumber(100_000),
  replicationFactor: wholeNumber(99),
};
