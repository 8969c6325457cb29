import { z } from 'zod';
import { rollBackToZooKeeper } from '../../jobs/upgrade/procedures/rollback.ts';
import { migrationPhases } from '../../model/cluster/migration.ts';
import { upgradeContext, upgradeNeeds } from './roll.ts';
import { defineStep } from './step.ts';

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
  execute: ({ from }, context) => rollBackToZooKeeper(upgradeContext(context), from),
});
