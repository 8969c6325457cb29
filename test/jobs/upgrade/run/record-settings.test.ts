import { expect, it, vi } from 'vitest';
import { recordSettings } from '../../../../src/jobs/upgrade/run/record-settings.ts';
import type { Cluster } from '../../../../src/model/cluster/cluster.ts';
import { defaultSizes } from '../../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../../src/model/cluster/topology.ts';

vi.mock('../../../../src/runner/loop/facts.ts', () => ({
  readEffectiveConfig: async () => ({
    'broker-1': {
      'broker.session.timeout.ms': '30000',
      'zookeeper.session.timeout.ms': '18000',
      'min.insync.replicas': '2',
      'num.partitions': '12',
      'num.recovery.threads.per.data.dir': '2',
      'log.dir': '/data',
      listeners: 'CLIENT://:9092',
      'ssl.keystore.location': '/keys/broker.pem',
      'max.connections': '2147483646',
    },
  }),
}));

const ofBroker = { 'min.insync.replicas': '2', 'num.recovery.threads.per.data.dir': '2' };

async function record(answer: { exitCode: number; printed: string }) {
  const cluster = {
    topology: createTopology('kraft', defaultSizes),
    isMember: () => true,
    coordinatedBy: () => 'quorum',
    java: { run: async () => answer },
  } as unknown as Cluster;
  const [emitQuietly, note] = [vi.fn(), vi.fn()];
  await recordSettings({ cluster, emitQuietly, note, signal: new AbortController().signal }, 'after');
  return { settings: emitQuietly.mock.lastCall?.[0].settings, notes: note.mock.calls.flat() };
}

it('takes each value from the role on which it takes effect, and nothing that the test cluster sets', async () => {
  const printed = `All configs for broker 101 are:
  broker.session.timeout.ms=9000 sensitive=false synonyms={DEFAULT_CONFIG:broker.session.timeout.ms=9000}
  min.insync.replicas=1 sensitive=false synonyms={}
  num.partitions=1 sensitive=false synonyms={}
`;
  expect(await record({ exitCode: 0, printed })).toEqual({
    settings: { ...ofBroker, 'broker.session.timeout.ms': '9000', 'num.partitions': '1' },
    notes: [],
  });
});

it("does not use a broker's value if the controller cannot be asked", async () => {
  expect(await record({ exitCode: 1, printed: 'bootstrap-controller is not a recognized option' })).toEqual({
    settings: ofBroker,
    notes: [expect.stringContaining('the settings of the controllers after the upgrade could not be read')],
  });
});

it.each(['tickTime set to 3000', 'Created server with tickTime 3000 ms minSessionTimeout 6000 ms'])(
  'records the session of ZooKeeper, whose log says "%s"',
  async (line) => {
    const cluster = {
      topology: createTopology('zk', defaultSizes),
      isMember: () => true,
      coordinatedBy: () => 'zookeeper',
      logs: { read: async () => line },
    } as unknown as Cluster;
    const emitQuietly = vi.fn();
    await recordSettings({ cluster, emitQuietly, note() {}, signal: new AbortController().signal }, 'before');
    expect(emitQuietly.mock.lastCall?.[0].settings).toEqual({
      ...ofBroker,
      'num.partitions': '12',
      'zookeeper.session.timeout.ms': '18000',
      tickTime: '3000',
    });
  },
);
