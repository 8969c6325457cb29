/** Raises the feature levels of the cluster. Older versions cannot read what is written after that. */
import { z } from 'zod';
import { HarnessError } from '../../../base/errors.ts';
import { type Features, fetchFeatures, upgradeFeatures } from '../../../kafka/requests/features.ts';
import { defineStep, findActiveController, type StepContext } from '../../../runner/steps/step.ts';
import { estimatePartMs } from './estimate-part.ts';
import { upgradeContext, upgradeNeeds } from './roll.ts';

export const finalize = defineStep({
  kind: 'finalize',
  summary: 'raises the feature levels of the cluster after an upgrade',
  leavesTraces: true,
  schema: z.strictObject({ do: z.literal('finalize') }),
  nested: 'meanwhile',
  needs: upgradeNeeds,
  describe: () => 'raise the feature levels to the defaults of the new version',
  modes: ['kraft', 'kraft-combined', 'zk-to-kraft'],
  phase: 'fault',
  estimateActionsMs: estimatePartMs,
  async execute(_, context, meanwhile) {
    const { connections } = context.admin;
    const { recordAction } = upgradeContext(context);
    await meanwhile.start();
    const before = await fetchFeatures(connections);
    const after = await upgradeFeatures(connections, await readDefaultLevels(context));
    const raised = [...after].filter(([name, level]) => level !== before.get(name));
    const changes = raised.map(([name, level]) => `${name} from ${before.get(name) ?? 0} to ${level}`);
    recordAction({
      what: 'finalize',
      ...(raised.length > 0 && {
        raised: Object.fromEntries(raised.map(([name, level]) => [name, `${level}`])),
      }),
      detail: changes.join(', ') || 'all features were already at their default level',
    });
  },
});

/** Asks the new version itself. Kafka before 4.0 cannot tell, and has no previews. */
async function readDefaultLevels(context: StepContext<'java'>): Promise<Features> {
  const node = await findActiveController(context);
  // The command needs an address, but does not connect.
  const { exitCode, printed } = await context.cluster.java.run(
    node,
    'org.apache.kafka.tools.FeatureCommand',
    [...['--bootstrap-server', 'localhost:1', 'version-mapping']],
  );
  return parseDefaultLevels(exitCode, printed);
}

/** @throws HarnessError if the command failed for another reason than its age */
export function parseDefaultLevels(exitCode: number | null, printed: string): Features {
  if (exitCode !== 0 && !/version-mapping|find or load main class/.test(printed)) {
    throw new HarnessError(`could not read the default feature levels: ${printed.trim().slice(-200)}`);
  }
  const levels = exitCode === 0 ? printed.matchAll(/^([\w.]+)=(\d+)/gm) : [];
  return new Map(Array.from(levels, ([, name, level]) => [name!, Number(level)]));
}
