/** The numbers in the sections that introduce the findings. */
import type { Traces } from '../trace.ts';

export const overviewTraces: Traces = {
  'How the figures were measured'() {
    return {
      versions: ['kafkajs is version 2.2.4', '@platformatic/kafka is version 2.12', '2.12 or 2.15 elsewhere'],
      parameters: [
        "three brokers with Kafka's default settings",
        'three partitions, three replicas',
        'two CPU cores',
        'timeout of 2 s, the probe',
        '30 s, it waits',
      ],
    };
  },
};
