import { describe, expect, test } from 'vitest';
import { failed } from '../../../src/kafka/requests/attempt.ts';

describe('failed', () => {
  const server = '127.0.0.1:1';
  const outcome = (...answers: (string | undefined)[]) =>
    failed(
      { name: 'X' },
      answers.map((answer) => ({ server, ...(answer !== undefined && { answer }) })),
    ).outcome;

  test('returns fail for a record that was never sent', () => {
    expect(outcome()).toBe('fail');
  });

  test('returns unknown without a response, whatever error the client throws', () => {
    expect(outcome(undefined)).toBe('unknown');
    expect(failed({ name: 'NOT_ENOUGH_REPLICAS' }, [{ server }]).outcome).toBe('unknown');
  });

  test('distinguishes refusals before the append from errors after it', () => {
    expect(outcome('NOT_ENOUGH_REPLICAS')).toBe('fail');
    expect(outcome('NOT_ENOUGH_REPLICAS_AFTER_APPEND')).toBe('unknown');
  });

  test.each(['NOT_LEADER_OR_FOLLOWER', 'UNKNOWN_TOPIC_OR_PARTITION', 'KAFKA_STORAGE_ERROR'])(
    'returns unknown for %s, which a former leader may return for a written record',
    (name) => {
      expect(outcome(name)).toBe('unknown');
    },
  );

  test('returns unknown for a timeout on the broker', () => {
    expect(outcome('REQUEST_TIMED_OUT')).toBe('unknown');
  });

  test('returns unknown for other errors', () => {
    expect(outcome('SOME_NEW_ERROR')).toBe('unknown');
    expect(outcome('NONE')).toBe('unknown');
  });

  test('returns fail only if every attempt was refused', () => {
    expect(outcome('NOT_ENOUGH_REPLICAS', 'NOT_ENOUGH_REPLICAS')).toBe('fail');
    expect(outcome(undefined, 'NOT_ENOUGH_REPLICAS')).toBe('unknown');
    expect(outcome('NOT_ENOUGH_REPLICAS', undefined)).toBe('unknown');
    expect(outcome('NOT_LEADER_OR_FOLLOWER', 'NOT_ENOUGH_REPLICAS')).toBe('unknown');
  });

  test('names the broker of the last attempt', () => {
    expect(failed({ name: 'X' }, [{ server }, { server: '127.0.0.1:2' }]).server).toBe('127.0.0.1:2');
    expect(failed({ name: 'X' }, [])).not.toHaveProperty('server');
  });
});
