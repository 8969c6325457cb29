/** A migration from ZooKeeper to KRaft with the longest possible rollback. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listResources } from '../engine.ts';
import { writeBrokerConfig } from './broker-config.ts';
import { listActions, migrate } from './migrate.ts';

/** The logs of brokers that stopped reporting their ISR: a known bug of Kafka 3.9.2 during a rollback. */
const findStuckBrokers = (out: string) =>
  globSync(join(out, '**/nodes/broker-*.log')).filter((log) =>
    /alter-partition-channel-manager\]: Error due to/.test(readFileSync(log, 'utf8')),
  );

/** The log directories in which a broker has created replicas. */
function listUsedDirectories(log: string): string {
  const names = readFileSync(log, 'utf8').match(/(?<=Created log for partition \S+ in \S+\/)log-\d/g);
  return [...new Set(names)].toSorted().join(', ');
}

const onBrokers = (what: string) => [1, 2, 3].map((id) => `${what} broker-${id}`);
const there = [
  'migrate controllers',
  ...[...onBrokers('migrate migration-mode'), 'migrate migration-mode'],
  ...['migrate copied', 'migrate dual-write'],
  ...[...onBrokers('migrate kraft-brokers'), 'migrate kraft-brokers'],
];

test('migrates to KRaft, rolls back to ZooKeeper, and migrates again, without a loss or a change', async () => {
  const defaults = ['num.partitions=4', 'default.replication.factor=3', 'min.insync.replicas=2'];
  const file = writeBrokerConfig([
    ...defaults,
    'log.retention.hours=36',
    'log.dirs=/disk-a,/disk-b',
    'inter.broker.protocol.version=3.9',
  ]);
  const flags = ['--rollback-after', 'kraft-brokers', '--broker-config', file];
  const { status, stdout, stderr, run, out, document } = await migrate(...flags);
  if (findStuckBrokers(out).length === 0) {
    expect(status, stderr + stdout).toBe(0);
    expect(stdout).toMatch(/^Go, ZooKeeper to KRaft on Kafka 3\.9\.2/m);
  } else if (status !== 0) {
    // The rehearsal still ends, and its report names the bug.
    expect(status, stderr + stdout).toBe(1);
    expect(stdout).toMatch(/^No-go, [\s\S]*after\s+the\s+rollback\s+of\s+broker-\d\s+to\s+ZooKeeper/m);
  }

  // The active controller is restarted last, and it changes.
  const inOrder = listActions(run);
  const back = [
    ...onBrokers('revert kraft-brokers'),
    ...onBrokers('revert kraft-brokers'),
    'revert kraft-brokers',
  ];
  expect(inOrder.slice(0, there.length).toSorted()).toEqual(there.toSorted());
  expect(inOrder.slice(there.length, there.length + back.length).toSorted()).toEqual(back.toSorted());
  expect(inOrder.slice(there.length + back.length, -2).toSorted()).toEqual(there.toSorted());
  expect(inOrder.slice(-2).toSorted()).toEqual(
    ['migrate finalized', 'migrate finalized controller-1'].toSorted(),
  );

  expect(run.inventory).toMatchObject({ comparisons: 2, differences: 0 });
  expect(run.inventory!.compared).toMatch(/4 ACLs/);
  // The controllers get only the printed values, and these are enough to keep the defaults of new topics.
  expect(document).toContain(`Set ${defaults.join(', ')} on the controllers`);
  expect(run.inventory!.compared).toContain('a new topic (4 partitions, 3 replicas, min.insync.replicas=2)');
  // A migration without an upgrade changes only the session, whatever the test cluster and its steps set.
  expect(run.settingsInEffect).toEqual({
    before: { 'zookeeper.session.timeout.ms': '18000', tickTime: '2000' },
    after: { 'broker.session.timeout.ms': '9000', 'broker.heartbeat.interval.ms': '2000' },
  });
  const directories = globSync(join(out, '**/nodes/broker-*.log')).map(listUsedDirectories);
  expect(new Set(directories)).toEqual(new Set(['log-1, log-2']));
  expect(document).toContain('2 log directories on each broker');
  expect(run.safety).toMatchObject({ lost: 0, phantom: 0, corrupted: 0, divergent: 0 });
  expect(run.processes.crashes).toBe(0);
  expect(document).toMatch(/ZkMigrationState is 3/);
  expect(await listResources()).toEqual([]);
});
