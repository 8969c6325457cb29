import { afterEach, beforeEach, expect, test } from 'vitest';
import { EnvironmentError } from '../../../src/base/errors.ts';
import { writeAborted } from '../../../src/kafka/requests/aborted-records.ts';
import { type FakeBroker, fakeBroker } from './fake-broker.ts';

const [coordinatorLoading, notCoordinator, concurrentTransactions, notAuthorized] = [14, 16, 51, 53];

let broker: FakeBroker;
beforeEach(async () => {
  broker = await fakeBroker('orders', 1, 7);
});
afterEach(() => broker.close());

const write = () =>
  writeAborted(
    { bootstrapServers: [broker.server] },
    [{ topic: 'orders', value: 'a' }],
    new AbortController().signal,
  );

test('waits for a coordinator that loads for longer than kafkajs retries', async () => {
  broker.initReplies = Array(7).fill(coordinatorLoading);
  await write();
  expect(broker.requests).toEqual([...Array(8).fill('init'), 'produce', 'abort']);
});

test.each([notCoordinator, concurrentTransactions, 'cut'] as const)(
  'begins again if the abort ends with %s, and never commits',
  async (reply) => {
    broker.endReplies = [reply];
    await write();
    expect(broker.requests).toEqual(['init', 'produce', 'abort', 'init', 'produce', 'abort']);
  },
);

test('a missing permission is no defect, and is not retried', async () => {
  broker.initReplies = [notAuthorized];
  await expect(write()).rejects.toMatchObject({
    name: EnvironmentError.name,
    message: expect.stringMatching(/TRANSACTIONAL_ID_AUTHORIZATION_FAILED; use --no-aborted-input/),
  });
});
