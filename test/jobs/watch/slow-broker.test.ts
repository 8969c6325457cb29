import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openAdminsInTurn } from '../../../src/kafka/requests/admins-in-turn.ts';
import { getBudget } from '../../../src/kafka/requests/budget/broker-budget.ts';
import { rawProducer } from '../../../src/kafka/requests/raw-producer.ts';
import { fakeBroker } from '../../kafka/requests/fake-broker.ts';

/** Two probes and three observers, as a watch has them, use a broker that answers 3 s late for 15 s. */
async function countNewConnections(isWatched: boolean): Promise<number> {
  const broker = await fakeBroker('topic', 1, 9);
  onTestFinished(broker.close);
  getBudget(broker.server).isWatched = isWatched;
  const access = { bootstrapServers: [broker.server] };
  const options = { access, topic: 'topic', clientId: 'probe', giveUpAfterMs: 2_000, isGentle: true };
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const probes = [await rawProducer(options), await rawProducer(options)];
  const observers = [1, 2, 3].map(() => openAdminsInTurn(access, 'observer', { requestTimeoutMs: 2_000 }));
  const work = async (durationMs: number) => {
    for (let ms = 0; ms < durationMs; ms += 100) {
      for (const probe of probes) void probe.send(0, String(ms));
      for (const observer of observers) void observer.askNext('topic');
      // The sockets are real, and need turns of the event loop.
      for (let turn = 0; turn < 10; turn++) await nextTurn().then(() => vi.advanceTimersByTime(10));
    }
  };
  await work(3_000);
  Object.assign(broker, { accepted: 0, delayMs: 3_000 });
  await work(15_000);
  await Promise.all([...probes, ...observers].map((each) => each.close()));
  return broker.accepted;
}

test('a watch waits for late responses, instead of connecting again and again', async () => {
  expect(await countNewConnections(true)).toBeLessThanOrEqual(20);
});

test('in other clusters, a plaintext connection is replaced as soon as a request times out', async () => {
  expect(await countNewConnections(false)).toBeGreaterThan(45);
});
