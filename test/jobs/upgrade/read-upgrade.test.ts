import '../../with-extensions.ts';
import { expect, test } from 'vitest';
import { readUpgrade } from '../../../src/jobs/upgrade/read-upgrade.ts';
import { changeBrokerSettings } from '../../../src/jobs/upgrade/rehearsal/upgrade-experiment.ts';
import { plan } from '../../../src/runner/suite/plan.ts';
import { readClusterFlags } from '../../../src/session/options/cluster.ts';
import { readTeamCluster } from '../../../src/session/team-cluster.ts';

const read = (flags: object, files = {}) =>
  readUpgrade(flags as never, { files, cluster: readTeamCluster(flags, files) });
const withZooKeeper = {
  brokerConfig: { path: 'a.properties', settings: { 'zookeeper.connect': 'zk:2181' } },
};

test.each([
  { mode: ['zk'], from: '3.6.2', to: '4.4.0' },
  { from: 'zk', kafka: '3.6.2', to: '4.4.0' },
])('an old ZooKeeper cluster goes the whole way: %j', (flags) => {
  const { request, experiment } = read(flags);
  expect(request).toMatchObject({ mode: 'zk-to-kraft', from: '3.6.2', via: '3.9.2', to: '4.4.0' });
  expect(experiment.settings.broker).toEqual({ 'inter.broker.protocol.version': '3.6' });
  expect(experiment.method.filter((step) => 'kafka' in step || 'protocol' in step)).toMatchObject([
    { do: 'roll', role: 'broker', kafka: '3.9.2' },
    { do: 'raise-protocol', protocol: '3.9' },
    { do: 'migrate', phase: 'controllers', kafka: '3.9.2' },
    { do: 'roll', role: 'controller', kafka: '4.4.0' },
    { do: 'roll', role: 'broker', kafka: '4.4.0' },
  ]);
});

test('a file with ZooKeeper is upgraded with ZooKeeper, and keeps the new settings in the last restart', () => {
  const flags = { from: '3.6.2', to: '3.9.2', rollbackAfter: 'brokers' };
  const { request, experiment } = read(flags, withZooKeeper);
  expect(request.mode).toBe('zk');
  const brokerSettings = { a: '1', b: null };
  expect(changeBrokerSettings(experiment, '3.9.2', brokerSettings).method).toMatchObject([
    { do: 'roll', kafka: '3.9.2', brokerSettings },
    expect.not.objectContaining({ brokerSettings }),
    { do: 'roll', kafka: '3.9.2', brokerSettings },
    { do: 'raise-protocol', brokerSettings },
    { do: 'wait' },
  ]);
});

test('the same version is rehearsed only if something else changes, and only the brokers restart', () => {
  const flags = { from: '4.3.1', to: '4.3.1' };
  expect(() => read(flags, {})).toThrow('the two versions are the same');
  expect(read({ ...flags, setAfter: ['broker:a=1'] }, {}).experiment.method).toMatchObject([
    { do: 'roll', role: 'broker' },
    { do: 'wait' },
  ]);
});

test('a patch raises no feature, so no fault can strike in that phase', () => {
  const flags = { from: '4.3.0', to: '4.3.1' };
  expect(read(flags).experiment.method.map((step) => step.do)).toEqual(['roll', 'roll', 'wait']);
  expect(() => read({ ...flags, faultIn: ['features=kill:broker-1'] })).toThrow('use controllers or brokers');
});

test.each([{}, { topics: [{ name: 'a', partitions: 1, replicationFactor: 2, config: {} }] }])(
  'two brokers are enough: %j',
  (files) => {
    const { experiment } = read({ from: '3.9.2', to: '4.4.0', brokers: 2 }, files);
    expect(plan([experiment], readClusterFlags({ brokers: 2, kafka: '3.9.2' }, ['kraft']))).toHaveLength(1);
  },
);

test('a fault in the phase controllers does not strike again in the upgrade after the migration', () => {
  const { experiment } = read({ from: 'zk', to: '4.4.0', faultIn: ['controllers=kill:broker-1'] });
  const withFault = experiment.method.filter((step) => JSON.stringify(step).includes('kill'));
  expect(withFault).toMatchObject([{ do: 'migrate', phase: 'controllers' }]);
});

test('the plan has the protocol version of the file', () => {
  const settings = { 'inter.broker.protocol.version': '2.7' };
  const { experiment } = read({ mode: ['zk'], from: '3.6.2', to: '3.9.2' }, { brokerConfig: { settings } });
  expect(experiment.settings.broker).toEqual(settings);
});

test('--kafka must not contradict the version in --from', () => {
  const flags = { from: '3.6.2', to: 'kraft' };
  expect(() => read({ ...flags, kafka: '3.8.1' })).toThrow('--from 3.6.2 contradicts --kafka 3.8.1');
  expect(read({ ...flags, kafka: '3.6.2' }).request.from).toBe('3.6.2');
});

test.each([
  ['zk-to-kraft', { 'zookeeper.connection.timeout.ms': '6000' }, undefined],
  ['zk-to-kraft', { 'broker.id.generation.enable': 'true' }, undefined],
  ['kraft', { 'zookeeper.session.timeout.ms': '6000', 'node.id': '1' }, undefined],
  ['kraft', { 'zookeeper.session.timeout.ms': '6000' }, 'Amazon MSK'],
  ['kraft', { 'num.io.threads': '8' }, undefined],
])(
  'a file without zookeeper.connect and process.roles is rehearsed as %s: %j',
  (mode, settings, provider) => {
    const files = { brokerConfig: { path: 'a.properties', settings }, provider };
    expect(read({ from: '3.9.2', to: '4.4.0' }, files).request.mode).toBe(mode);
  },
);

test.each([
  ['3.9.1', '3.9.1'],
  ['3.6.2', '3.9.2'],
])('--rollback-after brokers rolls the upgrade after a migration from %s back to %s', (from, old) => {
  const flags = { from, to: '4.4.0', faultIn: ['controllers=kill:broker-1'], skipBroker: 'broker-3' };
  const { method } = read(flags, withZooKeeper).experiment;
  const upgradeAt = method.findIndex((step) => step.do === 'roll' && step.kafka === '4.4.0');
  expect(read({ ...flags, rollbackAfter: 'brokers' }, withZooKeeper).experiment.method).toMatchObject([
    ...method.slice(0, upgradeAt + 2),
    { do: 'roll', role: 'broker', kafka: old },
    { do: 'roll', role: 'controller', kafka: old },
    { do: 'compare-inventory' },
    ...method.slice(upgradeAt),
  ]);
});

test('--rollback-after brokers needs an upgrade after the migration', () => {
  expect(() => read({ from: 'zk', to: 'kraft', rollbackAfter: 'brokers' })).toThrow('add --then');
});

test('--rollback-after all takes each stage back from its last reversible point', () => {
  const { method } = read({ from: '3.6.2', to: '4.4.0', rollbackAfter: 'all' }, withZooKeeper).experiment;
  const names = method.flatMap((step) => {
    if (step.do === 'roll') return `${step.role}s ${step.kafka}`;
    if (step.do === 'migrate') return ['kraft-brokers', 'finalized'].includes(step.phase) ? step.phase : [];
    return ['revert', 'raise-protocol', 'finalize'].includes(step.do) ? step.do : [];
  });
  const upgrade = ['controllers 4.4.0', 'brokers 4.4.0'];
  expect(names).toEqual([
    ...['brokers 3.9.2', 'brokers 3.6.2', 'brokers 3.9.2', 'raise-protocol'],
    ...['kraft-brokers', 'revert', 'kraft-brokers', 'finalized'],
    ...[...upgrade, 'brokers 3.9.2', 'controllers 3.9.2', ...upgrade, 'finalize'],
  ]);
  expect(read({ from: '3.9.2', to: '4.4.0', rollbackAfter: 'all' }).request.rollbackAfter).toBe('brokers');
});
