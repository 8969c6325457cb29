import { z } from 'zod';
import { migrationPhases } from '../../../model/cluster/migration.ts';
import { defineStep } from '../../../runner/steps/step.ts';
import { estimatePartMs } from './estimate-part.ts';
import { upgradeContext, upgradeNeeds } from './roll.ts';
import { rollBackToZooKeeper } from './rollback.ts';

export const revert = defineStep({
  kind: 'revert',
  summary: 'rolls a migration back to ZooKeeper',
  schema: z.strictObject({
    do: z.literal('revert'),
    from: z.enum(migrationPhases).exclude(['finalized']),
  }),
  describe: ({ from }) => `roll back to ZooKeeper from phase ${from}`,
  modes: ['zk-to-kraft'],
  needs: upgradeNeeds,
  phase: 'fault',
  estimateActionsMs: estimatePartMs,
  execute: ({ from }, context) => rollBackToZooKeeper(upgradeContext(context), from),
});
