import { expect, test } from 'vitest';
import type { Inspection } from '../../../../src/drivers/attached/kubernetes/inspect-pod.ts';
import type { Refusals } from '../../../../src/drivers/attached/kubernetes/limits.ts';
import { decideLimits } from '../../../../src/drivers/attached/kubernetes/limits.ts';
import type { Pod } from '../../../../src/drivers/attached/kubernetes/pod.ts';
import { listNeeds } from '../../../../src/faults/fault.ts';
import { faults, findFault } from '../../../../src/faults/index.ts';
import { createInspection, createPod } from './pods.ts';

/** The second of two pods differs. */
function decide(
  spec: Partial<Pod['spec']>,
  disk: Partial<Inspection> = {},
  refusals: Partial<Refusals> = {},
  isInPod = false,
) {
  const examine = (name: string, pod: Pod, inspection: Inspection) => ({
    place: { name, container: 'kafka' },
    pod,
    inspection,
  });
  const examined = [
    examine('shop-0', createPod('shop-0'), createInspection()),
    examine('shop-1', createPod('shop-1', spec), createInspection(disk)),
  ];
  return decideLimits(examined, refusals as Refusals, isInPod);
}

const listMissing = ({ missing }: ReturnType<typeof decide>) =>
  Object.keys(missing).filter((name) => missing[name as 'cpus'] !== undefined && name !== 'cpus');

test('pods with persistent volumes allow everything', () => {
  expect(listMissing(decide({}))).toEqual([]);
});

test('a pod with its data in an emptyDir or a hostPath may be killed, but not replaced', () => {
  const limits = decide({ volumes: [{ name: 'data' }] });
  expect(listMissing(limits)).toEqual(['podDeletion', 'evictions', 'drains']);
  expect(limits.missing.podDeletion).toBe(
    'pod shop-1 has no PersistentVolumeClaim, so a new pod might not have its data',
  );
});

test('a pod whose data is beside its volume is not even killed', () => {
  const limits = decide({}, { directories: ['/data/log', '/data2/log'] });
  expect(listMissing(limits)).toEqual(['processes', 'downtime', 'podDeletion', 'evictions', 'drains']);
});

test('the network of a Kubernetes node is never changed', () => {
  const limits = decide({ hostNetwork: true });
  expect(listMissing(limits)).toEqual([
    'downtime',
    'links',
    'packets',
    'network',
    'dns',
    'toxics',
    'requests',
  ]);
  expect(limits.helpers).toEqual([]);
});

test('process 1 needs the helper for a pause, and the helper or prlimit for a kill', () => {
  const refused = { process: 'there is no helper' };
  expect(decide({}, { isFirstProcess: true }).helpers).toEqual(['network', 'process']);
  expect(listMissing(decide({}, { isFirstProcess: true }, refused))).toEqual([
    'processes',
    'downtime',
    'pausing',
  ]);
  expect(listMissing(decide({}, { isFirstProcess: true, hasPrlimit: true }, refused))).toEqual(['pausing']);
});

test('without a helper, no fault may promise that a node stays down', () => {
  const { missing } = decide({}, {}, { network: 'cluster.yaml has no helper image' });
  expect([missing.processes, missing.downtime]).toEqual([
    undefined,
    'Kubernetes restarts a node at once unless a helper keeps it down, but cluster.yaml has no helper image',
  ]);
  const needing = faults.filter(({ needs }) => needs.includes('downtime'));
  expect(needing.map(({ kind }) => kind)).toEqual(['kill', 'stop']);
});

test('a missing permission takes away only its own ability', () => {
  expect(listMissing(decide({}, {}, { evict: 'no permission' }))).toEqual(['evictions']);
});

test('from a pod, no fault may outlive kafka-chaos', () => {
  const missing = listMissing(decide({}, {}, {}, true));
  const isRefused = (kind: Parameters<typeof findFault>[0], parameters = {}) =>
    listNeeds(findFault(kind), parameters).some((need) => missing.includes(need));
  expect(missing).toEqual(['drains', 'watchdog']);
  expect((['drain', 'unregister', 'revoke-access'] as const).filter((kind) => !isRefused(kind))).toEqual([]);
  expect(isRefused('reconfigure', { brokers: { 'min.insync.replicas': '1' } })).toBe(true);
  expect(isRefused('reconfigure', { topic: { 'min.insync.replicas': '1' } })).toBe(false);
});
