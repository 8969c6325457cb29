import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../../../src/base/errors.ts';
import { verifyDualWrite } from '../../../../src/jobs/upgrade/run/migration-progress.ts';
import type { Attempt } from '../../../../src/kafka/requests/attempt.ts';
import { topicRequests } from '../../../../src/kafka/requests/topics.ts';
import { migratingCluster, useFakeTime } from './scene.ts';

vi.mock('../../../../src/kafka/requests/topics.ts', () => ({ topicRequests: vi.fn() }));

beforeEach(useFakeTime);
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

const path = '/brokers/topics/kafka-chaos-dual-write';
const ok: Attempt = { outcome: 'ok' };
const noController: Attempt = { outcome: 'fail', error: { name: 'CONTROLLER_UNKNOWN_TO_CLIENT' } };

/**
 * A cluster whose controllers write changes to ZooKeeper after some time.
 * @param refusals how many requests fail before one succeeds
 */
function writeAfter(delaysMs: { created?: number; deleted?: number }, refusals = { create: 0, delete: 0 }) {
  const cluster = migratingCluster();
  const left = { ...refusals };
  const attempt = (what: 'create' | 'delete', delayMs: number | undefined, write: () => void) => async () => {
    cluster.record(what);
    if (left[what]-- > 0) return noController;
    if (delayMs !== undefined) setTimeout(write, delayMs);
    return ok;
  };
  const requests = {
    create: vi.fn(attempt('create', delaysMs.created, () => cluster.znodes.set(path, ''))),
    delete: vi.fn(attempt('delete', delaysMs.deleted, () => cluster.znodes.delete(path))),
    describe: vi.fn(),
    close: vi.fn(async () => cluster.record('close')),
  };
  vi.mocked(topicRequests).mockReturnValue(requests);
  return { cluster, requests, verify: (withinMs = 10_000) => verifyDualWrite(cluster.context, withinMs) };
}

describe('verifyDualWrite', () => {
  test('waits until ZooKeeper has created and deleted the topic', async () => {
    const { cluster, requests, verify } = writeAfter({ created: 3_000, deleted: 3_000 });
    const began = performance.now();
    expect(await verify()).toBe(
      'a topic was created and deleted in Kafka, and both changes reached ZooKeeper',
    );
    expect(performance.now() - began).toBeGreaterThanOrEqual(6_000);
    expect(cluster.operations).toEqual(['create', 'delete', 'close']);
    expect(requests.create).toHaveBeenCalledWith('kafka-chaos-dual-write');
    expect(requests.delete).toHaveBeenCalledWith('kafka-chaos-dual-write');
    expect(cluster.znodes.size).toBe(0);
  });

  test('retries while there is no controller', async () => {
    const { cluster, verify } = writeAfter({ created: 0, deleted: 0 }, { create: 2, delete: 1 });
    await verify();
    expect(cluster.operations).toEqual(['create', 'create', 'create', 'delete', 'delete', 'close']);
  });

  test.each<[string, Parameters<typeof writeAfter>, string, string[]]>([
    [
      'ZooKeeper does not create the topic',
      [{}],
      'Kafka created a topic, but the change did not reach ZooKeeper within 10 s',
      ['create', 'close'],
    ],
    [
      'ZooKeeper does not delete the topic',
      [{ created: 0 }],
      'Kafka deleted a topic, but the change did not reach ZooKeeper within 10 s',
      ['create', 'delete', 'close'],
    ],
    [
      'ZooKeeper creates the topic too late',
      [{ created: 11_000, deleted: 0 }],
      'Kafka created a topic, but the change did not reach ZooKeeper within 10 s',
      ['create', 'close'],
    ],
  ])('fails if %s, and closes its connections', async (_, given, message, operations) => {
    const { cluster, verify } = writeAfter(...given);
    const error = await verify().catch((thrown) => thrown);
    expect(error).toBeInstanceOf(EnvironmentError);
    expect(error.message).toBe(message);
    expect(cluster.operations).toEqual(operations);
  });

  test('fails if Kafka does not create or delete the topic', async () => {
    const creating = writeAfter({ created: 0 }, { create: 1_000, delete: 0 });
    await expect(creating.verify()).rejects.toThrow('Kafka did not create a topic within 10 s');
    expect(creating.cluster.operations.at(-1)).toBe('close');
    const deleting = writeAfter({ created: 0 }, { create: 0, delete: 1_000 });
    await expect(deleting.verify()).rejects.toThrow('Kafka did not delete a topic within 10 s');
    expect(deleting.cluster.operations.at(-1)).toBe('close');
  });

  test.each<[string, Parameters<typeof writeAfter>]>([
    ['ZooKeeper', [{}]],
    ['Kafka', [{}, { create: 1_000, delete: 0 }]],
  ])('stops waiting for %s when the run is interrupted', async (_, given) => {
    const { cluster, verify } = writeAfter(...given);
    setTimeout(() => cluster.interruption.abort(new Error('interrupted by SIGINT')), 1_000);
    const began = performance.now();
    await expect(verify(60_000)).rejects.toThrow();
    expect(performance.now() - began).toBeLessThan(2_000);
    expect(cluster.operations.at(-1)).toBe('close');
  });
});
