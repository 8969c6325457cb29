/** The resources of an idle Kafka of Strimzi with two brokers. */
import type { OperatorState } from '../../../../src/drivers/attached/kubernetes/strimzi/operator-work.ts';
import { createPod } from './pods.ts';

export function createState(): OperatorState {
  const pods = ['shop-brokers-0', 'shop-brokers-1'].map((name) => createPod(name));
  for (const { status } of pods) status.conditions = [{ type: 'Ready', status: 'True' }];
  const wanted = pods.map(({ metadata: { name } }) => ({
    metadata: { name, labels: { 'strimzi.io/broker-role': 'true' } },
  }));
  return {
    kafka: {
      apiVersion: 'kafka.strimzi.io/v1beta2',
      metadata: { name: 'shop', generation: 1 },
      spec: { kafka: { listeners: [] } },
      status: { observedGeneration: 1, conditions: [{ type: 'Ready', status: 'True' }] },
    },
    pools: [
      { metadata: { name: 'brokers', generation: 1 }, status: { observedGeneration: 1, nodeIds: [0, 1] } },
    ],
    podSets: [{ metadata: { name: 'shop-brokers', generation: 1 }, spec: { pods: wanted } }],
    pods,
  };
}
