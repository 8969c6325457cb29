/** kafkajs can silently stop fetching one partition. Here it is made to, against a healthy cluster. */
import { createRequire } from 'node:module';
import { expect, test, vi } from 'vitest';
import { defineExperiment, intact, runExperiments } from '../../../src/index.ts';
import { resultsFolder } from '../program.ts';

const ConsumerGroup = createRequire(import.meta.url)('kafkajs/src/consumer/consumerGroup.js');

test('a second reader gets the records, so none counts as undelivered', async () => {
  const { getActiveTopicPartitions } = ConsumerGroup.prototype;
  using _ = vi.spyOn(ConsumerGroup.prototype, 'getActiveTopicPartitions').mockImplementation(function (
    this: typeof ConsumerGroup.prototype,
  ) {
    const active = getActiveTopicPartitions.call(this);
    for (const topic in active) if (this.offsetManager.nextOffset(topic, 0).gt(300)) active[topic].delete(0);
    return active;
  });
  const experiment = defineExperiment({
    name: 'kafkajs-stalls',
    shows: 'Nothing happens to the cluster.',
    workload: { intervalMs: 50 },
    method: [{ do: 'wait', durationMs: 20_000 }],
    catchUpAtMostMs: 10_000,
    expectations: intact,
  });
  const options = { mode: 'kraft-combined', retry: false, out: resultsFolder() } as const;
  const [result] = await runExperiments([experiment], options);
  // The number is unknown only if the group has stopped, and the second reader has reached the end.
  expect(result).toMatchObject({ outcome: 'passed', run: { safety: { undelivered: null, lost: 0 } } });
});
