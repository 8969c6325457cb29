/** What clients do in production, and the probe does not. Each function returns one round of such work. */

import { EnvironmentError } from '../../base/errors.ts';
import type { LedgerEntry } from '../../model/history/past.ts';
import type { Admin } from '../requests/admin.ts';
import { sendRequest } from '../requests/apis.ts';
import { createEntries, type Ledger, pastTopics, produce } from './ledger.ts';

/** @throws the error of the first request that fails; nothing is retried */
export type Round = (admin: Admin, number: number) => Promise<void>;

const topic = pastTopics.work;
/** A transaction that a failure leaves open ends before the final read gives up. */
export const transactionTimeoutMs = 10_000;

/** Each key is written, overwritten in the next round, and deleted later, except for every third. */
export function writeKeys(ledger: Ledger): Round {
  const entry = (number: number, value: string | null): LedgerEntry[] =>
    number < 0 ? [] : [{ topic, partition: 0, key: `account-${number}`, value }];
  return (admin, number) => {
    const deleted = number % 3 === 0 ? [] : entry(number - 5, null);
    const entries = [...entry(number, 'first'), ...entry(number - 1, 'second'), ...deleted];
    return ledger.record({ origin: 'compacted key', entries }, () => produce(admin, entries));
  };
}

/** Each broker hands out producer ids from a block of its own, so the producers ask them in turn. */
export function startProducers(ledger: Ledger): Round {
  return async (admin, number) => {
    const { brokers } = await admin.topicState('');
    const broker = brokers[number % brokers.length];
    if (broker === undefined) throw new EnvironmentError('no broker is known');
    const { producerId, producerEpoch } = await admin.connections.send(broker.server, (connection) =>
      sendRequest(connection, 'InitProducerId', null, transactionTimeoutMs, -1n, -1),
    );
    const entries = createEntries(ledger, topic, [0]);
    await ledger.record({ origin: 'new producer', entries, producerId: Number(producerId) }, () =>
      produce(admin, entries, { producer: { producerId, producerEpoch } }),
    );
  };
}
