import { expect, test } from 'vitest';
import { type Snapshots, takeSnapshots } from '../../../../src/jobs/watch/observers/snapshots.ts';
import type { BrokerConnections } from '../../../../src/kafka/requests/broker-connections.ts';
import { createContext, partition, snapshot } from '../evidence/context.ts';

const state = snapshot(0, [partition('orders-0')]);

const noticeIsr = (snapshots: Snapshots, isr: number[]) =>
  snapshots.notice({
    ...{ type: 'event', timeNs: 0, kind: 'leadership', partition: 0 },
    ...{ leader: isr[0]!, leaderEpoch: 1, replicas: [1, 2, 3], isr },
  });

/** @returns the addresses that the first three polls went to */
async function poll(answerOfFirst: (snapshots: Snapshots) => Promise<unknown>, silent: number[] = []) {
  const asked: string[] = [];
  const end = new AbortController();
  const send = async (server: string) => {
    if (asked.push(server) === 3) end.abort();
    return server === 'b:1' ? answerOfFirst(snapshots) : state;
  };
  const { context } = createContext([], {
    send,
    sendToAny: async () => state,
  } as unknown as BrokerConnections);
  const snapshots: Snapshots = await takeSnapshots({ ...context, signal: end.signal });
  await snapshots.follow(
    (id) => silent.includes(id),
    () => {},
  );
  return asked;
}

test.concurrent('stays with a broker that answers', async () => {
  expect(await poll(async () => state)).toEqual(['b:1', 'b:1', 'b:1']);
});

test.concurrent('asks another broker after a failure, before the first one counts as silent', async () => {
  expect(await poll(() => Promise.reject(new Error('closed')))).toEqual(['b:1', 'b:2', 'b:2']);
});

test.concurrent('does not wait for a broker that has left the ISR', async () => {
  const asked = await poll((snapshots) => new Promise(() => noticeIsr(snapshots, [2, 3])));
  expect(asked).toEqual(['b:1', 'b:2', 'b:2']);
});

test.concurrent('prefers a broker that is out of sync to a silent one', async () => {
  const asked = await poll(
    async (snapshots) => {
      noticeIsr(snapshots, [2]);
      return state;
    },
    [2],
  );
  expect(asked).toEqual(['b:1', 'b:1', 'b:1']);
});
