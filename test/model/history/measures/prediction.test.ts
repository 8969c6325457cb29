import { expect, test } from 'vitest';
import { predictBrokerDeath } from '../../../../src/model/history/measures/prediction.ts';

const config = {
  'broker.session.timeout.ms': '9000',
  'zookeeper.session.timeout.ms': '18000',
  'replica.fetch.backoff.ms': '1000',
};
const probe = { intervalMs: 20, zookeeperTickMs: 2_000 };

test('KRaft: session timeout and an eighth of it, backoff, one second to react, one probe interval', () => {
  expect(predictBrokerDeath('kraft', config, probe).atMostMs).toBe(9_000 + 1_125 + 1_000 + 1_000 + 20);
});

test('ZooKeeper: session timeout and one tick, backoff, one second to react, one probe interval', () => {
  expect(predictBrokerDeath('zk', config, probe).atMostMs).toBe(18_000 + 2_000 + 1_000 + 1_000 + 20);
});

test('a shorter session timeout gives a shorter bound, and the explanation names the settings', () => {
  const { atMostMs, because } = predictBrokerDeath(
    'kraft',
    { ...config, 'broker.session.timeout.ms': '4000' },
    probe,
  );
  expect(atMostMs).toBe(4_000 + 500 + 2_020);
  expect(because).toContain('broker.session.timeout.ms 4000 ms');
});
