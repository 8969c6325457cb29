import { expect, test } from 'vitest';
import type { Original } from '../../../src/jobs/init/original.ts';
import { chooseTestCluster } from '../../../src/jobs/init/test-cluster.ts';
import { findCoordination } from '../../../src/kafka/setup/coordination.ts';
import { readClusterFlags } from '../../../src/session/options/cluster.ts';

const usual: Original = { version: '3.9.1', mode: 'kraft', brokers: 3, voters: 3, security: 'PLAINTEXT' };
const inRacks = (racks: string): Partial<Original> => ({ brokers: racks.length, racks: [...racks] });

test.each<[Partial<Original>, object, RegExp]>([
  [{}, { kafka: '3.9.1', brokers: 3, controllers: 3, zones: undefined, security: undefined }, /^$/],
  [{ version: '3.7' }, { kafka: '3.7.2' }, /3\.7\.2 is a guess/],
  [{ version: '2.8', mode: 'zk' }, { kafka: '3.3.2', zookeepers: 3 }, /cannot boot Kafka 2\.8/],
  [{ version: undefined, mode: 'zk' }, { kafka: '3.9.2' }, /version is unknown/],
  [{ brokers: 12, voters: 5 }, { brokers: 3, controllers: 3 }, /12 brokers.*5 controllers/],
  [{ brokers: 2, voters: 1 }, { brokers: 2, controllers: 1 }, /^$/],
  [
    { mode: 'kraft-combined', voters: 1 },
    { mode: 'kraft', controllers: 1 },
    /needs 3 brokers, but your quorum has 1 controller/,
  ],
  [inRacks('xyz'), { zones: 3 }, /^$/],
  [inRacks('xxyyz'), { brokers: 3, zones: 3 }, /5 brokers/],
  [inRacks('vwxyz'), { zones: 3 }, /5 racks/],
  [inRacks('xxyy'), { zones: 2 }, /two racks/],
  [inRacks('xyyyyz'), { brokers: 4, zones: 'brokers=aabc' }, /at least half/],
  [inRacks('xxx'), { zones: undefined }, /single rack/],
  [{ security: 'SSL' }, { security: 'SSL' }, /^$/],
  [{ security: 'SASL_SSL:OAUTHBEARER' }, { security: 'SASL_SSL:PLAIN' }, /does not support OAUTHBEARER/],
])('%j gets the test cluster %j', (original, expected, notes) => {
  const cluster = chooseTestCluster({ ...usual, ...original });
  const values = Object.fromEntries(Object.entries(cluster).map(([key, { value }]) => [key, value]));
  expect(values).toMatchObject(expected);
  expect(
    Object.values(cluster)
      .flatMap(({ note }) => note ?? [])
      .join(' '),
  ).toMatch(notes);
  const flags = { ...values, mode: [cluster.mode.value], zones: values.zones?.toString() };
  expect(readClusterFlags(flags, []).sizes.brokers).toBe(values.brokers);
});

test('a single address does not mean a single ZooKeeper server', () => {
  expect(findCoordination({ 'zookeeper.connect': 'zk:2181/kafka' })).toEqual({ mode: 'zk' });
  expect(findCoordination({ 'zookeeper.connect': 'a:2181, b:2181/kafka' }).voters).toBe(2);
});
