import { describe, expect, test } from 'vitest';
import {
  mergeClientSettings,
  withApplications,
  workloadSchema,
} from '../../../src/runner/experiment/workload.ts';

const refusal = (input: unknown) => workloadSchema.safeParse(input).error?.issues[0]?.message;

describe('a workload', () => {
  test('is only the probe by default', () => {
    expect(workloadSchema.parse({})).toEqual({
      acks: 'all',
      probeTimeoutMs: 2_000,
      applications: [],
      isolation: 'committed',
    });
  });

  test('refuses impossible clients', () => {
    const twice = { applications: [{ client: 'java' }, { client: 'java', acks: '1' }] };
    expect(refusal(twice)).toBe('a client library is listed twice');
    const unsafe = { applications: [{ client: 'java', acks: '1', idempotent: true }] };
    expect(refusal(unsafe)).toBe('an idempotent producer needs acks "all"');
    expect(refusal({ acks: '2' })).toBeDefined();
    expect(refusal({ transactions: { abortEvery: 1 } })).toBeDefined();
  });

  test('gets applications for libraries that it does not have yet', () => {
    const own = workloadSchema.parse({ applications: [{ client: 'kafkajs', idempotent: true }] });
    expect(withApplications(own, [{ client: 'java' }, { client: 'kafkajs' }]).applications).toEqual([
      { client: 'kafkajs', intervalMs: 100, acks: 'all', idempotent: true },
      { client: 'java', intervalMs: 100, acks: 'all' },
    ]);
  });

  test('can have settings that only producers or only consumers get', () => {
    const clientSettings = { 'a.ms': '1', 'producer.a.ms': '2', 'consumer.b.ms': '3' };
    const workload = workloadSchema.parse({ clientSettings });
    expect(mergeClientSettings(workload, { producer: { 'c.ms': '4' } })).toEqual({
      producer: { 'a.ms': '2', 'c.ms': '4' },
      consumer: { 'a.ms': '1', 'b.ms': '3' },
    });
  });
});
