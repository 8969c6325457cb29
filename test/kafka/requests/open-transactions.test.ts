import { expect, test, vi } from 'vitest';
import type { Admin } from '../../../src/kafka/requests/admin.ts';
import { sendRequest } from '../../../src/kafka/requests/apis.ts';
import { isTransactionHanging } from '../../../src/kafka/requests/open-transactions.ts';

vi.mock('../../../src/kafka/requests/apis.ts', () => ({ sendRequest: vi.fn() }));
vi.mock('../../../src/kafka/requests/log-requests.ts', () => ({
  findLeaders: async () => [{ partition: 0, server: 'leader:1' }],
}));

const admin = {
  connections: { send: (server: string, send: (connection: string) => unknown) => send(server) },
  topicState: async () => ({ brokers: [{ server: 'leader:1' }, { server: 'coordinator:1' }] }),
} as unknown as Admin;

/** What the coordinator knows of the producer whose transaction is open in ledger-0. */
type Transaction = { state: string; partitions: number[] } | undefined;

/** @param endsMeanwhile the marker arrives after the leader's first answer */
function stageBrokers(transaction: Transaction, endsMeanwhile: boolean): void {
  let startOffset = 40n;
  const answer = async (server: string, api: string, states: string[]) => {
    if (api === 'DescribeProducers') {
      const activeProducers = [{ producerId: 7n, currentTxnStartOffset: startOffset }];
      if (endsMeanwhile) startOffset = -1n;
      return { topics: [{ partitions: [{ activeProducers }] }] };
    }
    if (transaction === undefined || server !== 'coordinator:1') return { transactionStates: [] };
    const { state, partitions } = transaction;
    if (api === 'DescribeTransactions')
      return { transactionStates: [{ topics: [{ topic: 'ledger', partitions }] }] };
    const isListed = states.length === 0 || states.includes(state);
    return { transactionStates: isListed ? [{ transactionalId: 'booking' }] : [] };
  };
  vi.mocked(sendRequest).mockImplementation(answer as never);
}

test.each<[string, boolean, Transaction, boolean?]>([
  ['that is ongoing', false, { state: 'Ongoing', partitions: [0] }],
  ['whose commit markers are pending', false, { state: 'PrepareCommit', partitions: [0] }],
  ['whose abort markers are pending', false, { state: 'PrepareAbort', partitions: [0] }],
  ['that ends between the requests', false, { state: 'CompleteCommit', partitions: [] }, true],
  ['that its coordinator has completed', true, { state: 'CompleteCommit', partitions: [] }],
  ['whose producer has begun another one elsewhere', true, { state: 'Ongoing', partitions: [1] }],
  ['that no coordinator knows', true, undefined],
])('a transaction %s hangs: %s', async (_, isHanging, transaction, endsMeanwhile = false) => {
  stageBrokers(transaction, endsMeanwhile);
  expect(await isTransactionHanging(admin, 'ledger', 0)).toBe(isHanging);
});
