import { Reader, Writer } from '@platformatic/kafka';
import { expect, test } from 'vitest';
import { readState } from '../../../src/jobs/init/read-cluster.ts';
import type { BrokerConnections } from '../../../src/kafka/requests/broker-connections.ts';
import { fakeConnection, fullOffer } from '../../kafka/requests/fake-connection.ts';

const partitions = [{ partitionIndex: 0, replicas: [2, 1], addingReplicas: [2], removingReplicas: [1] }];
const responses: Record<number, object> = {
  3: { controllerId: 1, brokers: [{ nodeId: 1, host: 'a', port: 1 }] },
  18: { finalizedFeatures: [{ name: 'metadata.version', maxVersionLevel: 21 }] },
  46: { topics: [{ name: 'orders', partitions }] },
};
/** A DescribeCluster response in which broker 7 is fenced. */
const described = Writer.create()
  .appendInt32(0)
  .appendInt16(0)
  .appendString(null)
  .appendInt8(1)
  .appendString('id')
  .appendInt32(1)
  .appendArray([1, 7, 2], (writer, id) =>
    writer
      .appendInt32(id)
      .appendString('a')
      .appendInt32(1)
      .appendString(null)
      .appendBoolean(id === 7),
  )
  .appendInt32(0)
  .appendTaggedFields();

function connect(offer = fullOffer): BrokerConnections {
  type Callback = (...args: unknown[]) => unknown;
  const send = (key: number, version: number, _: unknown, parse: Callback, ...rest: Callback[]) =>
    rest.at(-1)!(null, responses[key] ?? parse(0, key, version, Reader.from(described)));
  const connection = fakeConnection({ send }, offer);
  return {
    send: (_, request) => request(connection),
    sendToAny: (request) => request(connection),
    close: async () => {},
  };
}

test('reads the state, without addresses or users', async () => {
  const migration = 'zookeeper.metadata.migration.enable';
  const settings = { [migration]: 'true', 'sasl.mechanism.controller.protocol': 'PLAIN' };
  const other = { [migration]: 'false', listeners: 'A://a:1', 'super.users': 'User:a' };
  expect(await readState(connect(), [settings, other])).toEqual({
    features: { 'metadata.version': 21 },
    fencedBrokers: [7],
    reassignedTopics: ['orders'],
    reassignments: [
      { topic: 'orders', index: 0, replicas: ['2'], reassignment: { adding: ['2'], removing: ['1'] } },
    ],
    settings,
  });
});

test('does not take a missing answer for an empty list', async () => {
  expect(await readState(connect([]), [])).toEqual({ features: {}, settings: {} });
});
