import { expect, test } from 'vitest';
import type { ClusterFile } from '../../../../src/drivers/attached/cluster-file.ts';
import {
  explainNoClientDns,
  type Surroundings,
} from '../../../../src/drivers/attached/kubernetes/client-resolver.ts';
import { createPod } from './pods.ts';

const createFile = (address: string) =>
  ({
    kubernetes: { namespace: 'shop' },
    nodes: [{ name: 'node-0', roles: ['broker'], address, pod: { name: 'kafka-0', container: 'kafka' } }],
  }) as ClusterFile;

const file = createFile('kafka-0.kafka:9092');
const inJob: Surroundings = { ownPod: createPod('job'), addresses: ['10.0.0.1'], apiHost: '10.96.0.1' };

test('the DNS of the clients can be broken in a pod of their own', () => {
  expect(explainNoClientDns(file, inJob)).toBeUndefined();
});

test.each<[string, Partial<Surroundings>, string]>([
  ['outside the namespace', { ownPod: undefined }, 'run it in a pod of the namespace shop'],
  ['on a machine with the name of a pod', { addresses: ['192.0.2.7'] }, 'run it in a pod'],
  ['in the network of a node', { ownPod: createPod('job', { hostNetwork: true }) }, 'with other pods'],
  ['beside a broker', { ownPod: createPod('kafka-0') }, 'in the pod of a Kafka node'],
  ['with a kubeconfig', { apiHost: undefined }, 'kubectl may need DNS'],
  ['if the API server has a name', { apiHost: 'api.example' }, 'kubectl may need DNS'],
])('it cannot %s', (_, changes, reason) => {
  expect(explainNoClientDns(file, { ...inJob, ...changes })).toContain(reason);
});

test('it cannot if the clients need no DNS', () => {
  expect(explainNoClientDns(createFile('192.0.2.1:30090'), inJob)).toContain('advertise IP addresses');
});
