import { z } from 'zod';
import { hasStandby } from '../../../model/cluster/topology.ts';
import { defineStep } from '../../../runner/steps/step.ts';

export const failOver = defineStep({
  kind: 'fail-over',
  summary: 'switches the producer and the consumer groups of the mirrored topic to the standby cluster',
  schema: z.strictObject({
    do: z.literal('fail-over'),
    planned: z
      .boolean()
      .default(false)
      .describe('stop the producer, wait until all records are copied, and switch the groups first'),
    groupsAfterMs: z.int().min(0).max(600_000).default(0).describe('how much later the groups switch'),
  }),
  validate: (_, topology) =>
    hasStandby(topology) ? undefined : 'fail-over needs a standby cluster; add "mirror: {}" to the workload',
  describe: ({ planned, groupsAfterMs }) =>
    [
      ...(planned ? ['stop the producer, wait until all records are copied, and'] : []),
      'switch the clients to the standby cluster',
      ...(groupsAfterMs === 0 ? [] : [`(the groups ${groupsAfterMs / 1000} s later)`]),
    ].join(' '),
  phase: 'fault',
  execute: (step, { mirror }) => mirror!.failOver(step),
});
