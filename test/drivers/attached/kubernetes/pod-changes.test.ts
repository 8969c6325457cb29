import { expect, test } from 'vitest';
import { remarkOnUnchangedAddresses } from '../../../../src/drivers/attached/kubernetes/pod-changes.ts';
import { combinedFile } from '../../../entry/commands/combined-file.ts';
import { createPod } from './pods.ts';

/** Two brokers in the pods shop-0 and shop-1. */
function setUp(findHost: (pod: string) => string) {
  const { nodes, ...file } = combinedFile(2, () => ({}));
  const places = new Map(nodes.map(({ name }, index) => [name, { name: `shop-${index}` }]));
  const pods = new Map(places.values().map(({ name }) => [name, createPod(name)]));
  const remarks: string[] = [];
  let notify = () => {};
  const context = {
    kubectl: { namespace: 'kafka' },
    pods: { get: (name: string) => pods.get(name), onChange: (listener: () => void) => (notify = listener) },
    places,
    remark: (what: string) => remarks.push(what),
  };
  const advertised = nodes.map((node, index) => ({ ...node, address: `${findHost(`shop-${index}`)}:9092` }));
  remarkOnUnchangedAddresses(context as never, { ...file, nodes: advertised });
  const replace = (name: string, podIP: string) => {
    const pod = createPod(name);
    pods.set(name, { ...pod, metadata: { ...pod.metadata, uid: 'new' }, status: { ...pod.status, podIP } });
    notify();
  };
  return { remarks, replace };
}

const byPodName = (pod: string) => `${pod}.shop.kafka.svc`;

test('clients behind NodePorts were not tested with new addresses, which matters once all pods are new', () => {
  const { remarks, replace } = setUp(() => 'node.example');
  replace('shop-0', '10.0.0.2');
  expect(remarks).toEqual([]);
  replace('shop-1', '10.0.0.3');
  expect(remarks).toEqual([expect.stringContaining('do not use the DNS names of the pods')]);
});

test('clients that use the names of the pods were, unless a pod has kept its address', () => {
  const { remarks, replace } = setUp(byPodName);
  replace('shop-0', '10.0.0.2');
  replace('shop-1', '10.0.0.1');
  expect(remarks).toEqual([expect.stringContaining('has the same address as the old one')]);
});
