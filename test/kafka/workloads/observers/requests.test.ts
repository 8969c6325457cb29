import { expect, test } from 'vitest';
import { isRequestLine, parseRequestLine } from '../../../../src/kafka/workloads/observers/requests.ts';

const line = (client: string, api: string, response: string, software = 'apache-kafka-java') =>
  `[2026-01-31T12:00:00,000] DEBUG Completed request:{"isForwarded":false,"requestHeader":{"requestApiKey":0,"clientId":"${client}","requestApiKeyName":"${api}"},"request":null,"response":${response},"totalTimeMs":1.5,"clientInformation":{"softwareName":"${software}","softwareVersion":"4.4.0"}} (kafka.request.logger)`;

const produced =
  '{"responses":[{"name":"t","partitionResponses":[{"index":0,"errorCode":0,"baseOffset":1},{"index":2,"errorCode":6,"baseOffset":-1}]}]}';
const fetched =
  '{"responses":[{"topicId":"x","partitions":[{"partitionIndex":1,"errorCode":0,"highWatermark":3},{"partitionIndex":2,"errorCode":0,"highWatermark":3}]}]}';

test('finds the partitions that a broker answered for', () => {
  expect(parseRequestLine(line('me', 'PRODUCE', produced))).toEqual({
    client: 'me',
    software: 'apache-kafka-java',
    does: 'writes',
    partitions: [0],
  });
  expect(parseRequestLine(line('me', 'FETCH', fetched, 'librdkafka'))).toEqual({
    client: 'me',
    software: 'librdkafka',
    does: 'reads',
    partitions: [1, 2],
  });
});

test('ignores replication, the probe, and requests without data', () => {
  expect(parseRequestLine(line('broker-2-fetcher-0', 'FETCH', fetched))).toBeUndefined();
  expect(parseRequestLine(line('kafka-chaos-probe', 'PRODUCE', produced))).toBeUndefined();
  expect(parseRequestLine(line('me', 'METADATA', '{}'))).toBeUndefined();
});

test('only lines of the request log count', () => {
  expect(isRequestLine(line('me', 'FETCH', fetched))).toBe(true);
  expect(isRequestLine('[2026-01-31T12:00:00,000] INFO Stabilized group g (kafka.coordinator.group)')).toBe(
    false,
  );
});
