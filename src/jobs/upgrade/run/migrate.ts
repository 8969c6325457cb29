/** Executes a phase of a migration from ZooKeeper to KRaft. If it gets stuck, the cluster is rolled back. */

import { z } from 'zod';
import { isReversible, type MigrationPhase, migrationPhases } from '../../../model/cluster/migration.ts';
import { milliseconds } from '../../../runner/experiment/data-file.ts';
import { attempt, createTrouble, defineStep } from '../../../runner/steps/step.ts';
import { estimatePartMs } from './estimate-part.ts';
import { runMigrationPhase } from './migration.ts';
import { upgradeContext, upgradeNeeds, versionSchema } from './roll.ts';
import { rollBackToZooKeeper } from './rollback.ts';

const descriptions: Record<MigrationPhase, string> = {
  controllers: 'start the KRaft controllers alongside ZooKeeper',
  'migration-mode': 'restart every broker in migration mode, one at a time',
  copied: 'wait until the controllers have copied the metadata from ZooKeeper',
  'dual-write': 'check that the KRaft controllers also write metadata changes to ZooKeeper',
  'kraft-brokers': 'restart every broker in KRaft mode, one at a time',
  finalized: 'restart every controller without its ZooKeeper settings, one at a time, and stop ZooKeeper',
};

export const migrate = defineStep({
  kind: 'migrate',
  summary: 'executes one phase of the migration from ZooKeeper to KRaft',
  leavesTraces: true,
  schema: z.strictObject({
    do: z.literal('migrate'),
    phase: z.enum(migrationPhases),
    kafka: versionSchema
      .optional()
      .describe('the Kafka version of the new controllers, if the brokers were upgraded first'),
    skippedNodes: z
      .array(z.string())
      .optional()
      .describe('the names of the nodes that this phase does not restart'),
    expectStuck: z
      .boolean()
      .optional()
      .describe(
        'whether the phase is expected to get stuck; if it does, the experiment continues after a rollback',
      ),
    withinMs: milliseconds.optional().describe('how long the phase may take after the last restart'),
  }),
  nested: 'meanwhile',
  modes: ['zk-to-kraft'],
  needs: upgradeNeeds,
  describe({ phase, skippedNodes = [], expectStuck }) {
    const except = skippedNodes.length === 0 ? '' : `, except ${skippedNodes.join(', ')}`;
    return `${descriptions[phase]}${except}${expectStuck ? '; this phase is expected to get stuck' : ''}`;
  },
  validate({ skippedNodes = [] }, topology) {
    const unknown = skippedNodes.find((name) => !topology.nodes.some((node) => node.name === name));
    return unknown === undefined ? undefined : `migrate: there is no node "${unknown}"`;
  },
  kafkaVersion: ({ kafka }) => kafka,
  replacesProcesses: true,
  phase: 'fault',
  estimateActionsMs: ({ phase }, topology) => estimatePartMs({ do: 'migrate', phase }, topology),
  async execute(step, context, meanwhile) {
    const { phase, kafka, expectStuck = false, skippedNodes, withinMs } = step;
    const task = { task: 'migrate', phase };
    const options = { kafka, skippedNodes, withinMs, onStart: meanwhile.start };
    const run = () => runMigrationPhase(upgradeContext(context), phase, options);
    const isComplete = await attempt(context, task, run, { isFailureExpected: expectStuck });
    const areOthersDone = await meanwhile.finish();
    if (isComplete && !expectStuck) {
      if (phase === 'dual-write') await upgradeContext(context).exercise('after the copy of the metadata');
      return areOthersDone;
    }
    if (isComplete) context.emit(createTrouble(task, 'the phase completed, but was expected to get stuck'));
    await context.faults.heal();
    if (!isReversible(phase)) return false;
    context.enter('fault');
    const isBack = await attempt(context, { task: 'revert' }, () =>
      rollBackToZooKeeper(upgradeContext(context), phase),
    );
    return isBack && expectStuck && !isComplete && areOthersDone;
  },
});
