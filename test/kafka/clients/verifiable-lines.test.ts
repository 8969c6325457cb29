import { describe, expect, test } from 'vitest';
import { findPartitionCycle, parseClientLine } from '../../../src/kafka/clients/verifiable-lines.ts';

describe('parseClientLine', () => {
  test('parses the start', () => {
    expect(parseClientLine('{"timestamp":1700000000000,"name":"startup_complete"}')).toEqual({
      name: 'startup_complete',
      systemMs: 1700000000000,
    });
  });

  test('parses an acknowledged record', () => {
    const line =
      '{"timestamp":1700000000123,"name":"producer_send_success","key":"2","value":"7.42","partition":1,"offset":17,"topic":"kafka-chaos"}';
    expect(parseClientLine(line)).toEqual({
      name: 'sent',
      systemMs: 1700000000123,
      value: '7.42',
      attempt: { outcome: 'ok', offset: 17 },
    });
  });

  test('returns no offset with acks=0', () => {
    const line =
      '{"timestamp":1,"name":"producer_send_success","key":"2","value":"7.42","partition":1,"offset":-1,"topic":"t"}';
    expect(parseClientLine(line)).toMatchObject({ attempt: { outcome: 'ok' } });
    expect(parseClientLine(line)).not.toHaveProperty('attempt.offset');
  });

  test('parses the total number of records', () => {
    const line =
      '{"timestamp":5,"name":"tool_data","sent":901,"acked":900,"target_throughput":30,"avg_throughput":29.9}';
    expect(parseClientLine(line)).toEqual({ name: 'tool_data', systemMs: 5, sent: 901 });
  });

  test('reads offsets that are text, and names a line that lacks something', () => {
    const line = '{"name":"record_data","partition":0,"offset":"7","value":"x"}';
    expect(parseClientLine(line)).toMatchObject({ delivery: { partition: 0, offset: 7 } });
    const sent = '{"name":"producer_send_success","partition":0,"offset":"7","value":"x"}';
    expect(parseClientLine(sent)).toMatchObject({ attempt: { outcome: 'ok', offset: 7 } });
    const incomplete = '{"name":"record_data","partition":0,"offset":0}';
    expect(() => parseClientLine(incomplete)).toThrow(
      `the output line ${incomplete} has no valid "value" field`,
    );
  });

  test.each([
    '[2026-01-01 00:00:00,000] WARN Connection to node 1 could not be established.',
    'OpenJDK 64-Bit Server VM warning: something',
    '{"timestamp":1,"name":"shutdown_complete"}',
    '{"timestamp":1,"name":"producer_send_succ',
    '{"timestamp":1,"name":"offsets_committed","offsets":[],"success":true}',
    '',
  ])('ignores other lines: %s', (line) => {
    expect(parseClientLine(line)).toBeUndefined();
  });

  test.each([
    ['{"name":"partitions_assigned","partitions":[]}', { what: 'joined', error: null }],
    ['{"name":"partitions_revoked","partitions":[]}', { what: 'rebalancing', error: null }],
    ['{"name":"offsets_committed","success":false,"error":"late"}', { what: 'commit-failed', error: 'late' }],
  ])('parses a change of the group: %s', (line, change) => {
    expect(parseClientLine(line)).toEqual({ name: 'group', change });
  });

  const failedWith = (exception: string, message: string) => {
    const line = { name: 'producer_send_error', key: '0', value: '7.5', topic: 't', exception, message };
    const parsed = parseClientLine(JSON.stringify({ timestamp: 1, ...line }));
    return parsed?.name === 'sent' ? parsed.attempt : undefined;
  };
  const errors = 'class org.apache.kafka.common.errors.';

  test.each([
    [
      'TimeoutException',
      'Expiring 1 record(s) for t-0:120000 ms has passed since batch creation',
      'CLIENT_TIMEOUT',
    ],
    ['TimeoutException', 'The request timed out.', 'REQUEST_TIMED_OUT'],
    ['NotEnoughReplicasAfterAppendException', 'm', 'NOT_ENOUGH_REPLICAS_AFTER_APPEND'],
    ['NotLeaderOrFollowerException', 'm', 'NOT_LEADER_OR_FOLLOWER'],
    ['NotEnoughReplicasException', 'm', 'NOT_ENOUGH_REPLICAS'],
    ['NetworkException', 'm', 'NETWORK_EXCEPTION'],
    ['OutOfOrderSequenceException', 'm', 'OUT_OF_ORDER_SEQUENCE_NUMBER'],
  ])('returns unknown for %s, because an earlier attempt may have succeeded', (name, message, error) => {
    expect(failedWith(errors + name, message)).toEqual({ outcome: 'unknown', error: { name: error } });
  });

  test.each([
    [`${errors}TimeoutException`, 'Topic t not present in metadata after 60000 ms.'],
    ['class org.apache.kafka.clients.producer.BufferExhaustedException', 'Failed to allocate 16384 bytes'],
    ['class java.lang.IllegalStateException', 'Cannot perform operation after producer has been closed'],
  ])('returns fail for %s: %s, because the record was never sent', (exception, message) => {
    expect(failedWith(exception, message)).toEqual({ outcome: 'fail', error: { name: 'EXPIRED' } });
  });
});

describe('findPartitionCycle', () => {
  test('returns the shortest cycle that reaches every partition', () => {
    for (let partitions = 1; partitions <= 24; partitions++) {
      const cycle = findPartitionCycle(partitions);
      expect(new Set(cycle).size).toBe(partitions);
      expect(new Set(cycle.slice(0, -1)).size).toBe(partitions - 1);
    }
  });

  test("uses the Java client's hash", () => {
    // org.apache.kafka.common.utils.Utils.murmur2 of "0" to "4", modulo 3.
    expect(findPartitionCycle(3)).toEqual([2, 0, 2, 2, 1]);
  });

  test('takes less than five rounds, so that no gap counts as an outage', () => {
    for (let partitions = 1; partitions <= 20; partitions++) {
      expect(findPartitionCycle(partitions).length).toBeLessThan(5 * partitions);
    }
  });
});
