import { expect, test } from 'vitest';
import { observeProcesses, toLogEvent } from '../../../../src/kafka/workloads/observers/nodes.ts';
import type { ProcessChange } from '../../../../src/model/cluster/abilities/processes.ts';
import type { Cluster } from '../../../../src/model/cluster/cluster.ts';
import { createEmit, type RunClock } from '../../../../src/model/history/clock.ts';
import type { Event } from '../../../../src/model/history/entry.ts';

const startedMs = Date.parse('2026-11-24T10:00:00.000Z');
const clock: RunClock = { startedAt: new Date(startedMs), now: () => 7, at: (ms) => (ms - startedMs) * 1e6 };

test('process events have the time of the driver, or the present one; those from before the run are ignored', async () => {
  const processes = {
    async watch(report: (change: ProcessChange) => void) {
      report({ node: 'broker-1', running: true, exitCode: null });
      report({ node: 'broker-1', atMs: startedMs - 1, running: false, exitCode: 1 });
      report({ node: 'broker-1', atMs: startedMs + 2_000, running: false, exitCode: 137 });
    },
  };
  const events: Event[] = [];
  const emit = createEmit(clock, (event) => events.push(event));
  const { signal } = new AbortController();
  await observeProcesses({ processes } as unknown as Cluster, { clock, emit, signal });
  expect(events).toMatchObject([
    { kind: 'process', timeNs: 7, node: 'broker-1', running: true, exitCode: null },
    { kind: 'process', timeNs: 2e9, node: 'broker-1', running: false, exitCode: 137 },
  ]);
});

const at = (text: string) => `[2026-11-24T10:00:01,250] INFO ${text}`;

test.each([
  [
    'fenced',
    'Fencing broker 2 because its session has timed out. (org.apache.kafka.controller.ReplicationControlManager)',
  ],
  ['fenced', '[QuorumController id=101] Fencing broker 2 at epoch 17 because … (org.apache…)'],
  [
    'session-expired',
    'Expiring session 0x1000a, timeout of 18000ms exceeded (org.apache.zookeeper.server.ZooKeeperServer)',
  ],
  [
    'isr-shrunk',
    '[Partition kafka-chaos-0 broker=1] Shrinking ISR from 1,2,3 to 1,3. (kafka.cluster.Partition)',
  ],
  ['controller-elected', 'Becoming the active controller at epoch 3, next write offset 1. (org.apache…)'],
  [
    'controller-elected',
    '1 successfully elected as the controller. Epoch incremented to 2 (kafka.controller.KafkaController)',
  ],
  [
    'registration-refused',
    'Unable to register broker 2 because the controller returned error DUPLICATE_BROKER_REGISTRATION',
  ],
  ['shutdown-began', '[BrokerLifecycleManager id=2] Beginning controlled shutdown.'],
  ['shutdown-began', '[KafkaServer id=2] Starting controlled shutdown'],
  ['shutdown-approved', 'The controller has asked us to exit controlled shutdown.'],
  ['shutdown-approved', '[KafkaServer id=2] Controlled shutdown request returned successfully after 21ms'],
  ['registered', '[BrokerLifecycleManager id=2] Successfully registered broker 2 with broker epoch 816'],
  ['ensemble-left', 'Peer state changed: looking (org.apache.zookeeper.server.quorum.QuorumPeer)'],
  ['ensemble-joined', 'Peer state changed: following - broadcast (org.apache.zookeeper…)'],
  ['ensemble-joined', 'Peer state changed: leading - broadcast (org.apache.zookeeper…)'],
  [
    'rebalance-began',
    '[GroupCoordinator id=1] Preparing to rebalance group g in state Stable with old generation 1',
  ],
  [
    'member-expired',
    '[GroupCoordinator id=1] Member m in group g has failed, removing it from the group. (org…)',
  ],
  ['group-stable', '[GroupCoordinator id=1] Stabilized group g generation 2 with 1 members. (org…)'],
  // The new group protocol, and share groups.
  ['rebalance-began', '[GroupId g] Member m joins the consumer group using the consumer protocol. (org…)'],
  [
    'rebalance-began',
    '[GroupId g] Static member m with instance id i joins the consumer group using the consumer protocol.',
  ],
  ['rebalance-began', '[GroupId g] Member m joins the share group using the share protocol. (org…)'],
  [
    'member-expired',
    '[GroupId g] Member m fenced from the group because the member session expired.. (org…)',
  ],
  [
    'group-stable',
    "[GroupId g] Computed a new target assignment for epoch 3 with 'uniform' assignor in 1ms.",
  ],
])('emits %s for "%s" with the time of the log line', (what, text) => {
  expect(toLogEvent('broker-1', at(text), clock)).toMatchObject({
    what,
    node: 'broker-1',
    timeNs: 1_250_000_000,
  });
});

test('ignores other lines, lines without a time, and lines from before the run', () => {
  expect(toLogEvent('broker-1', at('Loaded 0 logs'), clock)).toBeUndefined();
  expect(toLogEvent('zookeeper-1', at('Peer state changed: looking - diff (org…)'), clock)).toBeUndefined();
  expect(toLogEvent('broker-1', 'java.lang.Exception: Fencing broker 2', clock)).toBeUndefined();
  expect(toLogEvent('broker-1', '[2026-11-24T09:59:59,999] INFO Fencing broker 2', clock)).toBeUndefined();
});
