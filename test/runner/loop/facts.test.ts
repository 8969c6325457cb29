import { expect, test } from 'vitest';
import type { Cluster } from '../../../src/model/cluster/cluster.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import { loadExperiment } from '../../../src/runner/experiment/load.ts';
import { describeTopic } from '../../../src/runner/experiment/topic.ts';
import { runFacts } from '../../../src/runner/loop/facts.ts';

test('of a large topic, only the probed partitions are measured: the others would make the outage unknown', async () => {
  const { prediction: _, ...named } = await loadExperiment('kill-leader');
  const experiment = { ...named, topic: { ...named.topic, partitions: 1_500 } };
  const cluster = { topology: createTopology('kraft', defaultSizes), kafkaVersion: '4.4.0', images: {} };
  const topic = { ...describeTopic(experiment.topic, {}), minIsr: 2 };
  const { workload } = runFacts(
    cluster as unknown as Cluster,
    {},
    20,
    { experiment, settings: {}, seed: 1 },
    topic,
  );
  expect(workload).toMatchObject({ partitions: 30, topicPartitions: 1_500, replicationFactor: 3, minIsr: 2 });
});
