/** Measures the live heap of the active controller. The garbage collection pauses it for a moment. */
import { z } from 'zod';
import { measureLiveHeap } from '../../model/cluster/live-heap.ts';
import { defineStep, findActiveController } from './step.ts';

export const measureHeap = defineStep({
  kind: 'measure-heap',
  summary: 'measures the live heap of the active controller',
  leavesTraces: true,
  schema: z.strictObject({ do: z.literal('measure-heap') }),
  describe: () => 'trigger a garbage collection on the active controller and measure its live heap',
  // Only the nodes that kafka-chaos starts print their heap.
  needs: ['processes', 'logs', 'java'],
  phase: 'fault',
  async execute(_, context) {
    const controller = await findActiveController(context);
    const { cluster, signal } = context;
    const liveBytes = await measureLiveHeap(cluster, controller, signal);
    context.emit({ kind: 'heap', node: controller.name, liveBytes });
  },
});
