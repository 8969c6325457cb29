import { z } from 'zod';
import { EnvironmentError } from '../../../base/errors.ts';
import { fetchFeatures } from '../../../kafka/requests/features.ts';
import { listMembers } from '../../../model/cluster/cluster.ts';
import { spareRoles } from '../../../model/cluster/mode.ts';
import { findSpare, type Role } from '../../../model/cluster/topology.ts';
import { defineStep } from '../../../runner/steps/step.ts';
import { replaceBroker } from './replacement/broker.ts';
import type { Replacement } from './replacement/parts.ts';
import { replaceVoter } from './replacement/voter.ts';
import { changeVoterLists } from './replacement/voter-lists.ts';
import { upgradeContext, upgradeNeeds } from './roll.ts';
import type { UpgradeContext } from './upgrade-context.ts';

/** Replaces a dead node for good by a new machine, which `sizes.spares` keeps ready. */
export const replace = defineStep({
  kind: 'replace',
  usualMs: 25_000,
  summary: 'permanently replaces a dead node with a new machine, as you would in production',
  leavesTraces: true,
  schema: z.strictObject({
    do: z.literal('replace'),
    role: z.enum(spareRoles).describe('the role of the dead node'),
  }),
  modes: ['zk', 'kraft'],
  needs: upgradeNeeds,
  describe: ({ role }, topology) =>
    `replace the dead ${role} with ${findSpare(topology, role)!.name}, which gets ${role === 'controller' ? 'the same' : 'a new'} id`,
  validate: ({ role }, topology) =>
    findSpare(topology, role) === undefined
      ? `replace: the cluster has no spare ${role}; add it to sizes.spares`
      : undefined,
  replacesProcesses: true,
  abandonsNode: true,
  phase: 'fault',
  async execute({ role }, context) {
    const { cluster, faults } = context;
    const nodes = listMembers(cluster, role);
    const states = await Promise.all(nodes.map((node) => cluster.processes.state(node)));
    const dead = nodes.find((_, index) => !states[index]!.running);
    if (dead === undefined) throw new EnvironmentError(`there is no dead ${role} to replace`);
    faults.abandon(dead);
    const replacement = { dead, spare: findSpare(cluster.topology, role)! };
    await replaceNode(upgradeContext(context), role, replacement);
  },
});

/**
 * Replaces a machine that never comes back by a new one, as an administrator does it, with Kafka's own
 * commands.
 */

/** @throws EnvironmentError if a command fails, or the new node does not catch up */
export async function replaceNode(
  context: UpgradeContext,
  role: Role,
  replacement: Replacement,
): Promise<void> {
  await context.cluster.replacement.end(replacement.dead);
  if (role === 'broker') await replaceBroker(context, replacement);
  else if (role === 'controller' && (await hasDynamicQuorum(context)))
    await replaceVoter(context, replacement);
  else await changeVoterLists(context, role, replacement);
}

const hasDynamicQuorum = async ({ admin }: UpgradeContext) =>
  (await fetchFeatures(admin.connections)).get('kraft.version') === 1;
