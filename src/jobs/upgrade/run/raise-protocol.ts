/** Completes an upgrade with ZooKeeper. Older versions cannot read what is written after that. */
import { z } from 'zod';
import { getRelease } from '../../../model/cluster/mode.ts';
import { findNodes } from '../../../model/cluster/topology.ts';
import { defineStep } from '../../../runner/steps/step.ts';
import { protocolKey } from '../model/stages.ts';
import { findTopicDefaults } from './compare-inventory.ts';
import { estimatePartMs } from './estimate-part.ts';
import { brokerSettingsSchema, upgradeContext, upgradeNeeds } from './roll.ts';
import { restartOneByOne } from './rolling-restart.ts';

export const raiseProtocol = defineStep({
  kind: 'raise-protocol',
  summary: `restarts the brokers with a newer ${protocolKey}, after an upgrade with ZooKeeper`,
  leavesTraces: true,
  schema: z.strictObject({
    do: z.literal('raise-protocol'),
    protocol: z
      .string()
      .regex(/^\d+\.\d+$/, 'is not a release such as 3.9')
      .describe('the new protocol version'),
    brokerSettings: brokerSettingsSchema,
  }),
  nested: 'meanwhile',
  needs: upgradeNeeds,
  describe: ({ protocol }) =>
    `restart the brokers with ${protocolKey}=${protocol}, one at a time, unless they have it`,
  modes: ['zk', 'zk-to-kraft'],
  replacesProcesses: true,
  phase: 'fault',
  estimateActionsMs: estimatePartMs,
  async execute({ protocol, brokerSettings }, context, meanwhile) {
    const { cluster, admin, settings } = context;
    const upgrade = upgradeContext(context);
    const what = 'raise-protocol';
    await meanwhile.start();
    const before = getRelease(brokerSettings?.[protocolKey] ?? settings?.broker?.[protocolKey] ?? protocol);
    if (before !== protocol) {
      // The first restart ends the chance of a rollback, so all of them are recorded as one step.
      await restartOneByOne(
        { ...upgrade, recordAction() {} },
        findNodes(cluster.topology, 'broker'),
        { brokerSettings: { ...brokerSettings, [protocolKey]: protocol } },
        { what, result: `uses the protocol ${protocol}` },
        {
          afterEach: ({ name }) => upgrade.exercise(`after the restart of ${name} with protocol ${protocol}`),
        },
      );
    }
    const change = before === protocol ? `was already ${protocol}` : `from ${before} to ${protocol}`;
    upgrade.recordAction({
      what,
      detail: `${protocolKey} ${change}`,
      ...(before !== protocol && { raised: { [protocolKey]: protocol } }),
    });
    // The new version has further topic settings, which a later migration must not be blamed for.
    context.topicDefaults &&= await findTopicDefaults(admin);
  },
});
