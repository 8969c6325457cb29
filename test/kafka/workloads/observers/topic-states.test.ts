import { expect, test } from 'vitest';
import { inspectPartitions } from '../../../../src/kafka/workloads/observers/topic-states.ts';
import { partition } from '../../../jobs/watch/evidence/context.ts';

test('since Kafka 3.7, a topic needs no more replicas in sync than it has', () => {
  const inspect = (kafkaVersion: string) =>
    inspectPartitions(new Map([['legacy', 2]]), kafkaVersion)(partition('legacy-0', { replicas: [1] }))
      .condition;
  expect(inspect('3.6.2')).toBe('under-min-isr');
  expect(inspect('3.7.0')).toBe('healthy');
});
