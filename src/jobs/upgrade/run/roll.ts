import { z } from 'zod';
import { maskSetting } from '../../../base/secrets/mask-settings.ts';
import { explainUnsupported } from '../../../model/cluster/mode.ts';
import { findNodes, type Node } from '../../../model/cluster/topology.ts';
import { defineStep, type StepContext } from '../../../runner/steps/step.ts';
import type { Edit } from '../model/edit.ts';
import { estimatePartMs } from './estimate-part.ts';
import { observeStep } from './observe-step.ts';
import { restartOneByOne } from './rolling-restart.ts';
import type { UpgradeAction, UpgradeContext } from './upgrade-context.ts';

export const upgradeNeeds = ['processes', 'logs', 'replacement', 'java'] as const;

export const versionSchema = z.string().regex(/^\d+\.\d+\.\d+$/, 'is not a Kafka version such as 4.3.1');

export const brokerSettingsSchema = z
  .record(z.string(), z.string().nullable())
  .optional()
  .describe(
    'broker settings that the nodes get with this restart, until their next one; null removes a setting',
  );

export const roll = defineStep({
  kind: 'roll',
  summary: 'restarts brokers or controllers with another Kafka version, one at a time',
  leavesTraces: true,
  schema: z.strictObject({
    do: z.literal('roll'),
    role: z.enum(['controller', 'broker']),
    kafka: versionSchema.describe('the Kafka version to restart the nodes with'),
    brokerSettings: brokerSettingsSchema,
  }),
  nested: 'meanwhile',
  needs: upgradeNeeds,
  describe({ role, kafka, brokerSettings }, topology) {
    const names = findNodes(topology, role).map(({ name }) => name);
    return `restart ${names.join(', ')} with ${describeVersion(kafka, brokerSettings)}, one at a time`;
  },
  validate({ role, kafka }, topology) {
    const { mode } = topology;
    if (findNodes(topology, role).length === 0) return `roll: a cluster in ${mode} mode has no ${role}`;
    // A cluster that migrates can run every version, at the latest in KRaft mode.
    return explainUnsupported(mode === 'zk-to-kraft' ? 'kraft' : mode, kafka);
  },
  kafkaVersion: ({ kafka }) => kafka,
  replacesProcesses: true,
  phase: 'fault',
  estimateActionsMs: estimatePartMs,
  async execute({ role, kafka, brokerSettings = {} }, context, meanwhile) {
    const upgrade = upgradeContext(context);
    await meanwhile.start();
    const nodes = findNodes(context.cluster.topology, role);
    const result = `runs ${describeVersion(kafka, brokerSettings)}`;
    // The way back has the same pairs of versions as the way there.
    const isMixed = context.past && !context.faults.any() && kafka !== context.cluster.kafkaVersion;
    const exerciseNewController = ({ name }: Node): Promise<void> =>
      upgrade.exercise(`while the controller ran Kafka ${kafka}, and ${name} did not`);
    await restartOneByOne(
      upgrade,
      nodes,
      { kafkaVersion: kafka, brokerSettings },
      { what: 'roll', kafka, result },
      {
        afterEach: ({ name }) => upgrade.exercise(`after the restart of ${name} with Kafka ${kafka}`),
        afterHandover: isMixed ? exerciseNewController : undefined,
        isRepeatable: true,
      },
    );
  },
});

function describeVersion(kafka: string, edit: Edit = {}): string {
  const settings = Object.entries(edit).map(([key, value]) =>
    value === null ? `no ${key}` : `${key}=${maskSetting(key, value)}`,
  );
  return [`Kafka ${kafka}`, ...settings].join(' and ');
}

/** What the steps of an upgrade act on. Each action is reported with the time since the one before. */
export function upgradeContext(context: StepContext<(typeof upgradeNeeds)[number]>): UpgradeContext {
  const { view, clock, emit, past, faults } = context;
  let beganNs = clock.now();
  const recordAction = (action: UpgradeAction) => {
    const nowNs = clock.now();
    emit({ kind: 'action', tookMs: Math.round((nowNs - beganNs) / 1e6), ...action });
    beganNs = nowNs;
  };
  const exercise = async (when: string): Promise<void> => {
    if (!faults.any()) await past?.exercise(when);
  };
  return {
    ...context,
    activeController: () => view.activeController(),
    exercise,
    // A fault is meant to meet the work.
    pauseWork: () => (faults.any() ? undefined : past?.pause()),
    observeStep: () => observeStep(context),
    recordAction,
  };
}
