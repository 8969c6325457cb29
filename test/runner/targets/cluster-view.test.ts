import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createClusterView } from '../../../src/runner/targets/cluster-view.ts';
import { SimulatedCluster, useSimulatedTime } from '../../faults/simulated-cluster.ts';
import { clusterOf } from '../../faults/simulated-driver.ts';
import { clusterOf as brokersOf, emptyCluster } from '../../kafka/requests/fake-cluster.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

function createView() {
  const { admin } = brokersOf(emptyCluster());
  const cluster = clusterOf(new SimulatedCluster('zk'));
  const { signal } = new AbortController();
  return {
    admin,
    view: createClusterView({ cluster, admin, topic: 't', signal }, { group: 'g', transaction: 't' }),
  };
}

test('returns undefined after the timeout if a broker does not answer', async () => {
  const { admin, view } = createView();
  admin.connections.sendToAny = () => new Promise(() => {});
  const beganMs = performance.now();
  expect(await view.activeController(200)).toBeUndefined();
  expect(performance.now() - beganMs).toBe(200);
});

test('returns the active controller, not the ZooKeeper server with the same id', async () => {
  expect(await createView().view.activeController(2_000)).toMatchObject({ name: 'broker-1' });
});
