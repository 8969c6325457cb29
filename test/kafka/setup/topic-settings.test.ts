import { expect, test } from 'vitest';
import { findRefusedTopicSettings, selectTopicSettings } from '../../../src/kafka/setup/fit-setup.ts';

const topic = (name: string, config: Record<string, string>) => ({
  name,
  partitions: 1,
  replicationFactor: 1,
  config,
});
const setting = { default: null, type: 'int', validValues: '[1048576,...]' };
const known = new Map(['segment.bytes', 'remote.storage.enable'].map((key) => [key, setting]));

test("topics are created without a vendor's settings, and without tiers", () => {
  const config = { 'segment.bytes': '1048576', 'vendor.feature': 'true', 'remote.storage.enable': 'true' };
  expect(selectTopicSettings([topic('a', config)], known)).toEqual({
    topics: [topic('a', { 'segment.bytes': '1048576' })],
    leftOut: ['vendor.feature', 'remote.storage.enable'],
  });
});

test('names the topics with which brokers do not start', () => {
  const small = ['a', 'b', 'c', 'd'].map((name) => topic(name, { 'segment.bytes': '524288' }));
  const topics = [...small, topic('e', { 'segment.bytes': '1048576', 'removed.setting': '1' })];
  expect(findRefusedTopicSettings(topics, known)).toEqual([
    'segment.bytes=524288 is less than 1048576 (a, b, c and 1 more topic)',
  ]);
});
