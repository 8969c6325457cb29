import { expect, test } from 'vitest';
import { explainCause } from '../../../src/features/service/causes/explain-cause.ts';
import { type CauseKind, declarations } from '../../../src/features/service/causes/index.ts';
import {
  identifyLibraries,
  serviceLibraries,
  spellInLibrary,
} from '../../../src/model/cluster/libraries/index.ts';
import type { ServiceClient } from '../../../src/model/cluster/libraries/service-client.ts';

const java = { software: 'apache-kafka-java', version: '3.9.2' };
const consumer = { ...java, clientId: 'consumer-billing-1', group: 'billing' };
const streams = [
  { ...java, clientId: 'counts-5f1c-admin' },
  { ...java, clientId: 'counts-5f1c-StreamThread-1-consumer', group: 'counts' },
];

function advise(kind: CauseKind, clients: ServiceClient[], declared?: string): string {
  const cause = { kind, offset: 1, committedOffset: 1, outputOffset: 1, waitedMs: 1 };
  return explainCause(cause, 'exactly-once', identifyLibraries(clients, declared)).advice;
}

test.each(Object.keys(declarations) as CauseKind[])('%s asks no framework to change its loop', (kind) => {
  for (const advice of [advise(kind, streams), advise(kind, [consumer], 'spring')])
    expect(advice).not.toMatch(/poll\(\)|commitSync|wakeup|without a framework/);
  const [forEverybody] = advise(kind, [consumer]).split('If you use the Java client without a framework');
  expect(forEverybody).not.toMatch(/poll\(\)|commitSync|wakeup|newer version of the Java client/);
});

test.each<[CauseKind, string]>([
  ['crash-before-commit', 'processing.guarantee=exactly_once_v2'],
  ['invalid-record', 'LogAndContinueExceptionHandler'],
  ['dropped-send', 'production.exception.handler'],
  ['swallowed-error', 'processing.exception.handler'],
  ['consumer-stopped', 'setUncaughtExceptionHandler()'],
  ['no-commit-on-shutdown', 'KafkaStreams.close()'],
  ['repeated-error', 'newer version of Kafka Streams (you have 3.9.2)'],
])('for %s, Kafka Streams gets "%s"', (kind, text) => {
  expect(advise(kind, streams)).toContain(text);
});

test.each<[string, ServiceClient[], string | undefined, string]>([
  ['its group protocol', [{ ...consumer, groupProtocol: 'streams' }], undefined, 'Kafka Streams'],
  ['threads that Spring has started', streams, 'spring', 'Kafka Streams'],
  ['a further consumer', [...streams, consumer], undefined, 'the Java client'],
])('a Streams application with %s is named correctly', (_, clients, declared, name) => {
  expect(identifyLibraries(clients, declared)).toMatchObject([{ library: 'java', name }]);
});

test.each(serviceLibraries)(
  'after a failed send, a service with %s returns to the failed record',
  (library) => {
    const advice = advise('dropped-send', [], library);
    const [general, inLibrary] = advice.split(/ (?=If you use |In \w)/);
    expect(general).toContain('rewind to the failed record');
    expect(inLibrary).toMatch(/seek|SetOffsets|retry|repeat|propagate|ResetOffset/);
    // The service may wait for each send already.
    expect(advice).not.toContain(spellInLibrary(['await-send'], library)[0]);
  },
);
