import { expect, test } from 'vitest';
import type { BrokerConnections } from '../../../../src/kafka/requests/broker-connections.ts';
import { observeLogs, partition, snapshot } from './context.ts';

test.each([
  ['only the test topic', true, ['canary-0'], 1],
  ['only the test topic', false, ['canary-0'], 1],
  ['only internal topics', true, ['canary-0', '__consumer_offsets-0'], 1],
  ['a topic of the team', false, ['canary-0', 'parcels-0'], 0],
])('a watch that sees %s (all topics are visible: %s)', (_, allTopics, names, doubts) => {
  const partitions = names.map((name) => partition(name, { isInternal: name.startsWith('__') }));
  const facts = { topic: 'canary', visible: { allTopics, allGroups: true } };
  const { context, said } = observeLogs({} as BrokerConnections, () => snapshot(0, partitions), facts);
  context.emit({ kind: 'awaited', what: 'all', isHealthy: true, groupPauseMs: 0 });
  expect(said().filter((text) => text.startsWith('unknown: '))).toHaveLength(doubts);
});
