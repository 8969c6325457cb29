import { describe, expect, test } from 'vitest';
import { describeTopic, rejectUnusedDefaults, topicSchema } from '../../../src/runner/experiment/topic.ts';

const topic = topicSchema.parse({});
const keepRecords = { 'cleanup.policy': 'delete', 'retention.ms': '-1', 'retention.bytes': '-1' };

describe('the topic under test', () => {
  test('has three replicas, of which two must be in sync', () => {
    expect(describeTopic(topic, {})).toEqual({
      partitions: 3,
      replicationFactor: 3,
      config: { ...keepRecords, 'min.insync.replicas': '2' },
    });
  });

  test('has the defaults that the brokers give to new topics', () => {
    const broker = { 'min.insync.replicas': '3', 'default.replication.factor': '4' };
    expect(describeTopic(topic, { broker })).toMatchObject({ replicationFactor: 4, config: keepRecords });
    expect(describeTopic(topic, { broker }).config).not.toHaveProperty(['min.insync.replicas']);
  });

  test('keeps what the experiment says, and what was set for the topic', () => {
    const own = topicSchema.parse({ replicationFactor: 2, config: { 'min.insync.replicas': '1' } });
    const settings = {
      broker: { 'min.insync.replicas': '3', 'default.replication.factor': '4' },
      topic: { 'retention.ms': '1000' },
    };
    expect(describeTopic(own, settings)).toEqual({
      partitions: 3,
      replicationFactor: 2,
      config: { ...keepRecords, 'min.insync.replicas': '1', 'retention.ms': '1000' },
    });
  });

  test('with a single replica needs only that one', () => {
    const { config } = describeTopic(topic, { broker: { 'default.replication.factor': '1' } });
    expect(config).toMatchObject({ 'min.insync.replicas': '1' });
  });
});

describe('a default of brokers without effect on the topic under test is rejected', () => {
  test.each([
    ['log.cleanup.policy', 'compact', 'use topic:cleanup.policy=compact'],
    ['log.retention.hours', '1', 'use topic:retention.ms'],
    ['num.partitions', '12', 'use --partitions 12'],
  ])('%s', (key, value, instead) => {
    expect(() => rejectUnusedDefaults(topic, { broker: { [key]: value } })).toThrow(instead);
  });

  test('if the experiment has its own value', () => {
    const own = topicSchema.parse({ replicationFactor: 3, config: { 'min.insync.replicas': '1' } });
    expect(() => rejectUnusedDefaults(own, { broker: { 'min.insync.replicas': '3' } })).toThrow(
      'use topic:min.insync.replicas=3',
    );
    expect(() => rejectUnusedDefaults(own, { broker: { 'default.replication.factor': '2' } })).toThrow(
      'the experiment needs 3 replicas',
    );
  });

  test('but not one that has an effect, or that the topic has, too', () => {
    const broker = { 'min.insync.replicas': '3', 'num.io.threads': '3', 'log.cleanup.policy': 'compact' };
    rejectUnusedDefaults(topic, { broker, topic: { 'cleanup.policy': 'compact' } });
  });
});
