/**
 * Every fault takes effect on a real cluster and is healed. This is short enough for every commit. The tests
 * in faults/ check what each fault does to Kafka, in every mode.
 */
import { expect, test } from 'vitest';
import { type FaultKind, faults } from '../../src/faults/index.ts';
import { intact, runExperiments } from '../../src/index.ts';
import { podAbilities } from '../../src/model/cluster/cluster.ts';
import type { ExperimentInput } from '../../src/runner/experiment/experiment.ts';
import { listResources } from './engine.ts';
import { resultsFolder } from './program.ts';
import { soonGivenUp } from './scene.ts';

type Injection = { fault: FaultKind; target?: unknown; with?: object };
type Group = Partial<ExperimentInput> & { name: string; injections: Injection[]; afterHealing?: object[] };

const leader = { leaderOf: 0 };
const toLeader = { from: 'clients', to: leader } as const;

const groups: Group[] = [
  {
    name: 'links-and-administration',
    settings: { ...soonGivenUp('kraft'), cluster: { logDirectories: '2' } },
    injections: [
      { fault: 'latency', target: toLeader, with: { latencyMs: 200 } },
      { fault: 'bandwidth', target: toLeader, with: { kilobytesPerSecond: 20 } },
      { fault: 'blackhole', target: toLeader },
      { fault: 'reset', target: toLeader },
      { fault: 'slow-close', target: toLeader, with: { delayMs: 1_000 } },
      { fault: 'slice', target: toLeader },
      { fault: 'limit-data', target: toLeader, with: { bytes: 1_000 } },
      { fault: 'forget-idle', with: { idleMs: 1_000 } },
      { fault: 'cut', target: toLeader },
      { fault: 'packet-loss', target: toLeader },
      { fault: 'partition', target: toLeader },
      { fault: 'flap', target: toLeader },
      { fault: 'request', with: { api: 'Produce', do: 'lose-request' } },
      { fault: 'quota' },
      { fault: 'reassign', target: { partition: 0 } },
      { fault: 'reconfigure', with: { topic: { 'min.insync.replicas': '3' } } },
      { fault: 'fail-log-directory', target: { node: 'broker-2' } },
    ],
  },
  {
    name: 'nodes-and-disks',
    afterHealing: [{ do: 'await-in-sync', atMostMs: 60_000 }],
    injections: [
      { fault: 'stop', target: leader },
      { fault: 'elect-preferred', target: { partition: 0 } },
      { fault: 'pause', target: { node: 'broker-1' } },
      { fault: 'disconnect', target: { node: 'broker-1' } },
      { fault: 'dns', target: { node: 'broker-1' } },
      { fault: 'cpu-starve', target: { node: 'broker-1' } },
      { fault: 'slow-disk', target: { node: 'broker-2' } },
      { fault: 'kill', target: { node: 'broker-1' } },
      { fault: 'restart', target: { node: 'broker-1' } },
      { fault: 'out-of-memory', target: { node: 'broker-1' } },
      { fault: 'disk-full', target: { node: 'broker-1' } },
      { fault: 'corrupt', target: { node: 'broker-1' }, with: { file: 'partition' } },
      { fault: 'wipe', target: { node: 'broker-1' } },
      { fault: 'unregister', target: { node: 'broker-1' } },
      { fault: 'lose-metadata', target: 'standby-controller' },
    ],
  },
  {
    name: 'applications',
    workload: { service: { known: 'java-transactions' }, applications: [{ client: 'platformatic' }] },
    injections: [
      { fault: 'cut-consumer' },
      { fault: 'kill-consumer' },
      { fault: 'pause-service' },
      { fault: 'stop-service' },
      { fault: 'kill-service' },
    ],
  },
  {
    name: 'certificates-and-logins',
    settings: { cluster: { security: 'SASL_SSL:SCRAM-SHA-512' } },
    injections: [
      { fault: 'expire-certificate', target: leader },
      { fault: 'wrong-certificate', target: leader },
      { fault: 'revoke-access' },
      { fault: 'revoke-login' },
    ],
  },
  {
    name: 'storage',
    injections: [{ fault: 'reformat' }],
    expectations: [
      { name: 'acknowledged records are lost', measure: 'safety.lost', atLeast: 1 },
      { name: 'no acknowledged record is left', measure: 'safety.kept', equals: 0 },
    ],
  },
  {
    name: 'a-past',
    workload: { past: {} },
    injections: [
      { fault: 'administer', with: { operation: 'add-partition' } },
      { fault: 'open-transaction' },
    ],
  },
];

test('every fault is in a group', () => {
  const tested = groups.flatMap(({ injections }) => injections.map(({ fault }) => fault));
  // test/live/kubernetes has the faults of pods, test/live/regions that of MirrorMaker, and
  // test/live/services and test/corpus those of services, their stores and their topics.
  const elsewhere = [
    ...['kill-mirror', 'stop-store', 'pause-store', 'odd-record', 'change-address', 'cut-dependencies'],
    ...['add-partitions', 'move-leaders', 'expire-inputs', 'delete-input-topic', 'hold-output'],
    ...['add-instance', 'lose-store-answers', 'lose-dependency-answers'],
  ];
  const ofDocker = faults.filter(
    ({ kind, needs }) => !elsewhere.includes(kind) && !needs.some((each) => podAbilities.includes(each)),
  );
  expect(tested.sort()).toEqual(ofDocker.map(({ kind }) => kind).sort());
});

test.each(groups)(
  'the faults of $name take effect, and are healed',
  async ({ injections, afterHealing = [], ...group }) => {
    const experiment = {
      shows: 'Injects and heals one fault after the other.',
      allowOtherRoles: true,
      settings: soonGivenUp('kraft'),
      workload: { consumer: false },
      method: injections.flatMap((injection) => [
        { do: 'inject', ...injection },
        { do: 'heal' },
        ...afterHealing,
      ]),
      expectations: intact,
      ...group,
    } as ExperimentInput;
    const [result] = await runExperiments([experiment], {
      kafka: '3.9.2',
      retry: false,
      out: resultsFolder(),
    });
    expect(result).toMatchObject({ outcome: 'passed', reason: '' });
    const healed = result!.run!.faults.filter(({ healingEvidence }) => healingEvidence !== null);
    expect(healed.map(({ kind }) => kind)).toEqual(injections.map(({ fault }) => fault));
    expect(await listResources()).toEqual([]);
  },
);
