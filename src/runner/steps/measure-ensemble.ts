import { z } from 'zod';
import { measureEnsembleWork } from '../../model/cluster/zookeeper.ts';
import { defineStep } from './step.ts';

export const measureEnsemble = defineStep({
  kind: 'measure-ensemble',
  summary: 'measures the number of writes and the CPU time of the ZooKeeper ensemble',
  schema: z.strictObject({ do: z.literal('measure-ensemble') }),
  describe: () =>
    'measure how many writes the ZooKeeper ensemble has handled so far, and how much CPU time it has used',
  modes: ['zk'],
  needs: ['cpus', 'pings'],
  phase: 'fault',
  async execute(_, { cluster, emit }) {
    emit({ kind: 'ensemble', ...(await measureEnsembleWork(cluster)) });
  },
});
