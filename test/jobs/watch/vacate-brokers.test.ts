import { ResponseError } from '@platformatic/kafka';
import { expect, test, vi } from 'vitest';
import { listLeavingNodes } from '../../../src/drivers/attached/kubernetes/strimzi/intentions.ts';
import type { NodePool } from '../../../src/drivers/attached/kubernetes/strimzi/resources.ts';
import { announceWatch, type WatchPlan } from '../../../src/jobs/watch/plan.ts';
import {
  planMoves,
  vacateDrainedBrokers,
  vacateEmptyBrokers,
} from '../../../src/jobs/watch/vacate-brokers.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import { apiKeys, clusterOf, emptyCluster } from '../../kafka/requests/fake-cluster.ts';
import { partition, snapshot } from './evidence/context.ts';

vi.mock('../../../src/kafka/workloads/observers/observation.ts', () => ({ pause: async () => {} }));

const name = 'kafka-chaos-watch-1';
const brokers = [1, 2, 3, 4];
const { signal } = new AbortController();

const createPlan = ({ allTopics = true, pools = [] as NodePool[], racks = '' } = {}) =>
  ({
    topic: { name, replicationFactor: 3, isNew: true },
    visible: { allTopics },
    cluster: { brokers: Array.from(racks, (rack, index) => ({ id: index + 1, rack })) },
    operator: { latest: () => ({ pools }) },
  }) as unknown as WatchPlan;
const createPool = (spec: NonNullable<NodePool['spec']>, annotations = {}): NodePool => ({
  metadata: { name: 'brokers', annotations },
  spec,
  status: { nodeIds: brokers },
});
const createState = (ofOrders: number[], alive = brokers) =>
  snapshot(
    0,
    [partition('orders-0', { replicas: ofOrders }), partition(`${name}-0`, { replicas: [4, 1, 2] })],
    alive,
  );
const createCluster = (refusal?: Error) =>
  clusterOf(
    {
      ...emptyCluster(),
      topics: {
        orders: { replicas: [[1, 2, 3]], config: {} },
        [name]: { replicas: [[4, 1, 2]], config: {} },
      },
    },
    { brokers, intercept: (apiKey) => (apiKey === apiKeys.reassign ? refusal : undefined) },
  );
const findReplicas = (plan: WatchPlan, ...state: Parameters<typeof createState>) =>
  planMoves(plan, createState(...state), new Set(brokers))[0]?.replicas;

test('the test topic leaves an empty broker before the change', async () => {
  const { admin, contents } = createCluster();
  await vacateEmptyBrokers(createPlan(), admin.connections, () => {}, signal);
  expect(contents.topics[name]!.replicas).toEqual([[1, 2, 3]]);
});

test.each([
  ['leaves a broker that was drained', [1, 2, 4], [1, 2, 3]],
  ['stays on a broker that has yet to get replicas', [1, 2, 3], [4, 1, 2]],
])('during the change, it %s', async (_, before, expected) => {
  const { admin, contents } = createCluster();
  const end = new AbortController();
  let calls = 0;
  const getState = () => {
    if (++calls > 5) end.abort();
    return createState(calls === 1 ? before : [1, 2, 3]);
  };
  await vacateDrainedBrokers(createPlan(), admin.connections, getState, () => {}, end.signal);
  expect(contents.topics[name]!.replicas).toEqual([expected]);
});

test('without the permission, it says once what to do', async () => {
  const { admin } = createCluster(new ResponseError(apiKeys.reassign, 0, { '/': [31, null] }, {}));
  const say = vi.fn();
  await vacateEmptyBrokers(createPlan(), admin.connections, say, signal);
  expect(say.mock.calls).toEqual([[expect.stringMatching(/removal of broker-4,.* Alter on the cluster/)]]);
});

test('nothing moves if topics are hidden, or the test topic would lose a replica', () => {
  expect(findReplicas(createPlan({ allTopics: false }), [1, 2, 3])).toBeUndefined();
  expect(findReplicas(createPlan(), [1, 2])).toBeUndefined();
  expect(findReplicas(createPlan(), [1, 2, 3], [1, 2, 4])).toBeUndefined();
});

test('unless Strimzi is asked to remove the broker', () => {
  expect(findReplicas(createPlan({ allTopics: false, pools: [createPool({ replicas: 2 })] }), [1])).toEqual([
    1, 2,
  ]);
});

test('only the topics that this watch has created move', () => {
  const plan = createPlan();
  const state = snapshot(
    0,
    [
      partition('orders-0', { replicas: [1, 2, 3] }),
      ...['', '-2', '2', '-copy'].map((end) => partition(`${name}${end}-0`, { replicas: [4, 1, 2] })),
    ],
    brokers,
  );
  const listMoved = () => planMoves(plan, state, new Set(brokers)).map((move) => move.partition.topic);
  expect(listMoved()).toEqual([name, `${name}-2`]);
  plan.topic.isNew = false;
  expect(listMoved()).toEqual([]);
});

test('the move is announced even with three brokers, which the change may replace', () => {
  const plan = createPlan({ racks: 'abc' });
  Object.assign(plan, { groups: ['a'], experiment: { workload: { intervalMs: 100, applications: [] } } });
  Object.assign(plan.topic, { partitions: 3, uncovered: [] });
  Object.assign(plan.cluster, { offer: [], topology: createTopology('kraft', defaultSizes) });
  expect(announceWatch(plan).join()).toContain('reassigns the test topic');
});

test('the replicas stay in different racks', () => {
  expect(findReplicas(createPlan({ racks: 'abacc' }), [1, 2, 3, 5], [...brokers, 5])).toEqual([1, 2, 5]);
});

test.each<[NodePool, number[]]>([
  [createPool({ replicas: 5 }), []],
  [createPool({ replicas: 2 }, { 'strimzi.io/remove-node-ids': '[9, 1]' }), [1, 4]],
  [createPool({ replicas: 4, roles: ['controller'] }), [4, 3, 2, 1]],
])('finds the brokers that a node pool gives up (%#)', (pool, ids) => {
  expect(listLeavingNodes([pool])).toEqual(ids);
});
