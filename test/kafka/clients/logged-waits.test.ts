import { expect, test } from 'vitest';
import { readLoggedWaits } from '../../../src/kafka/clients/logged-waits.ts';

test.each([
  [
    'kafkajs, before it tries again',
    '{"level":"ERROR","timestamp":"2026-01-31T12:00:00.000Z","logger":"kafkajs","message":"[BrokerPool] Failed to connect to broker, reconnecting","retryCount":0,"retryTime":9137}',
    { cause: 'retries', ms: 9_137, isAhead: true, setting: 'initialRetryTime', value: null },
  ],
  [
    'the same line within the JSON of another logger',
    '{"severity":"error","message":"{\\"message\\":\\"[Producer] write ECONNRESET\\",\\"retryCount\\":0,\\"retryTime\\":7206}"}',
    { cause: 'retries', ms: 7_206, isAhead: true, setting: 'initialRetryTime', value: null },
  ],
  [
    'Java, after it has waited for a dead broker',
    '2026-01-31 12:00:00.000 INFO [kafka-producer-network-thread | shop] o.a.k.clients.NetworkClient: [Producer clientId=shop] Cancelled in-flight PRODUCE request with correlation id 86 due to node 2 being disconnected (elapsed time since creation: 20011ms, elapsed time since send: 20010ms, throttle time: 0ms, request timeout: 20000ms)',
    { cause: 'answer', ms: 20_010, isAhead: false, setting: 'request.timeout.ms', value: 20_000 },
  ],
  [
    'librdkafka',
    '%5|1769860800.123|REQTMOUT|shop#producer-1| [thrd:127.0.0.1:33151/2]: 127.0.0.1:33151/2: Timed out ProduceRequest in flight (after 25034ms, timeout #0)',
    { cause: 'answer', ms: 25_034, isAhead: false, setting: 'socket.timeout.ms', value: null },
  ],
  [
    'kafka-python',
    'WARNING:kafka.client:<BrokerConnection node_id=2 host=127.0.0.1:33151 <connected>> timed out after 15000 ms. Closing connection.',
    { cause: 'answer', ms: 15_000, isAhead: false, setting: 'request_timeout_ms', value: 15_000 },
  ],
  ...[
    [
      'franz-go',
      '[INFO] metadata update triggered; why: load during source backoff: read tcp 127.0.0.1:48860->127.0.0.1:32804: i/o timeout',
      'RequestTimeoutOverhead',
    ],
    [
      'the consumer of sarama',
      'consumer/broker/3 disconnecting due to error processing FetchRequest: read tcp 127.0.0.1:48840->127.0.0.1:32804: i/o timeout',
      'Net.ReadTimeout',
    ],
    [
      'the producer of sarama',
      'producer/broker/3 state change to [closing] because read tcp 127.0.0.1:34098->127.0.0.1:32804: i/o timeout',
      'Net.ReadTimeout',
    ],
    [
      'sarama, when it connects',
      'Failed to connect to broker 127.0.0.1:32804: dial tcp 127.0.0.1:32804: i/o timeout',
      'Net.DialTimeout',
    ],
    [
      'kafka-go',
      'error writing messages to orders (partition 0, attempt 1): kafka.(*Client).Produce: read tcp 127.0.0.1:58708->127.0.0.1:32804: i/o timeout',
      'WriteTimeout',
    ],
  ].map(([library, line, setting]): [string, string, object] => [
    library!,
    line!,
    { cause: 'answer', ms: null, isAhead: false, setting, value: null },
  ]),
])('reads how long %s', (_, line, wait) => {
  expect(readLoggedWaits(line)).toEqual([wait]);
});

test.each([
  'GET /orders 200 30000ms',
  'cannot query the database: read tcp 10.0.0.5:48860->10.0.0.9:5432: i/o timeout',
  'producer/broker/3 state change to [closing] because read tcp 127.0.0.1:34098->127.0.0.1:32804: use of closed network connection',
  'Cancelled in-flight FETCH request with correlation id 9 due to node 2 being disconnected (elapsed time since creation: 12ms, elapsed time since send: 12ms, throttle time: 0ms, request timeout: 30000ms)',
])('ignores %s', (line) => {
  expect(readLoggedWaits(line)).toEqual([]);
});

test('a line of kafkajs can have both the end of a wait and the next pause', () => {
  const line =
    '{"level":"ERROR","logger":"kafkajs","message":"[Producer] Request Produce(key: 0, version: 7) timed out","retryCount":0,"retryTime":8778}';
  expect(readLoggedWaits(line)).toEqual([
    { cause: 'answer', ms: null, isAhead: false, setting: 'requestTimeout', value: null },
    { cause: 'retries', ms: 8_778, isAhead: true, setting: 'initialRetryTime', value: null },
  ]);
});
