import { expect, test } from 'vitest';
import { compareHealth, rememberHealth } from '../../../src/jobs/watch/health.ts';
import type { SeenPartition } from '../../../src/jobs/watch/observers/context.ts';
import type { WatchPlan } from '../../../src/jobs/watch/plan.ts';
import type { Admin } from '../../../src/kafka/requests/admin.ts';
import { fetchOffer } from '../../../src/kafka/requests/apis.ts';
import { fetchClusterState } from '../../../src/kafka/requests/partitions.ts';
import { fullOffer } from '../../kafka/requests/fake-connection.ts';
import { partition, snapshot } from './evidence/context.ts';

const all = { allTopics: true, allGroups: true };
const fine = { missing: [], worse: [] };
const compare = (before: SeenPartition[], now: SeenPartition[], brokers = [1, 2, 3, 4], visible = all) =>
  compareHealth(snapshot(0, before, [1, 2, 3, 4]), snapshot(1, now, brokers), { allowed: ['ci-*'], visible });
const orders = partition('orders-0');
const own = (isr: number[]) => partition('kafka-chaos-watch-1-0', { replicas: [4, 1, 2], isr });

test('a broker that has only replicas of the test topic may stay away', () => {
  expect(compare([orders, own([4, 1, 2])], [orders, own([1, 2])], [1, 2, 3])).toEqual(fine);
});

test('unless it may have replicas that the login cannot see', () => {
  const health = compare([own([4, 1, 2])], [own([1, 2])], [1, 2, 3], { ...all, allTopics: false });
  expect(health).toEqual({ missing: [4], worse: ['kafka-chaos-watch-1-0'] });
});

test('a reassignment that begins or ends is no problem', () => {
  const moving = partition('orders-0', { replicas: [4, 1, 2, 3], isr: [1, 2, 3] });
  expect(compare([orders], [moving])).toEqual(fine);
  expect(compare([moving], [partition('orders-0', { replicas: [4, 1, 2] })])).toEqual(fine);
});

test('a partition that was out of sync need not recover, but must not get worse', () => {
  const with_ = (...isr: number[]) => [partition('orders-0', { isr })];
  expect(compare(with_(1, 2), with_(1, 2))).toEqual(fine);
  expect(compare(with_(1, 2), with_(1)).worse).toEqual(['orders-0']);
});

test('a broker that joined, got replicas and died is a problem, and one that was dead before is not', () => {
  const onBroker5 = partition('orders-0', { replicas: [1, 2, 5], isr: [1, 2] });
  expect(compare([orders], [onBroker5]).worse).toEqual(['orders-0']);
  const added = partition('new-0', { replicas: [1, 2, 5], isr: [1, 2] });
  expect(compare([onBroker5], [onBroker5, added])).toEqual(fine);
});

test('an allowed topic may be offline', () => {
  expect(compare([orders], [orders, partition('ci-7-0', { leader: null })])).toEqual(fine);
});

test('checks the controllers that a migration has added', async () => {
  const currentVoters = [100, 100, 20].map((logEndOffset, i) => ({ replicaId: 11 + i, logEndOffset }));
  const quorum = { topics: [{ partitions: [{ highWatermark: 100, currentVoters, observers: [] }] }] };
  const answers = new Map<unknown, unknown>([
    [fetchClusterState, snapshot(0, [orders])],
    [fetchOffer, []],
  ]);
  const connections = {
    send: async () => {},
    sendToAny: async (request: unknown) => answers.get(request) ?? quorum,
  };
  const plan = { cluster: { topology: { nodes: [] }, offer: [] }, allowed: [], visible: all };
  const health = await rememberHealth(
    { connections } as unknown as Admin,
    { bootstrapServers: [] },
    plan as unknown as WatchPlan,
  );
  expect(await health.findProblems()).toEqual([]);
  answers.set(fetchOffer, fullOffer);
  expect(await health.findProblems()).toEqual(['controller-13 still down or lagging']);
});
