import { expect, test } from 'vitest';
import { identifyLibraries, spellInLibrary } from '../../../src/model/cluster/libraries/index.ts';

test('a library is listed once, by its software name or else by its default client id', () => {
  const clients = [
    { clientId: 'billing' },
    { clientId: 'aiokafka-producer-1' },
    { clientId: 'aiokafka-0.12.0' },
    { clientId: 'sarama', software: 'kgo', version: 'unknown' },
    { clientId: 'kafkajs', software: 'brod', version: '4.1' },
  ];
  expect(identifyLibraries(clients)).toEqual([
    { library: 'aiokafka', name: 'aiokafka', version: '0.12.0' },
    { library: 'franz-go', name: 'franz-go' },
    { library: undefined, name: 'brod', version: '4.1' },
  ]);
});

test('a declared library does not get the version of another', () => {
  const clients = [{ clientId: 'billing', software: 'apache-kafka-java', version: '3.9.2' }];
  expect(identifyLibraries(clients, 'spring')).toEqual([{ library: 'spring', name: 'Spring Kafka' }]);
});

test('Java also gets the sentence for Spring, and Spring falls back to the one for Java', () => {
  expect(spellInLibrary(['await-send'], 'java').slice(1)).toEqual(spellInLibrary(['await-send'], 'spring'));
  expect(spellInLibrary(['slow-handler'], 'spring')).toEqual([expect.stringContaining('max.poll.records')]);
});

test('several remedies name each library once', () => {
  const text = spellInLibrary(['await-send', 'commit-after-handling'], 'java').join(' ');
  expect(text.match(/the Java client|Spring Kafka/g)).toEqual(['the Java client', 'Spring Kafka']);
  expect(text).toMatch(/\.join\(\).*acknowledge\(\)/);
});
