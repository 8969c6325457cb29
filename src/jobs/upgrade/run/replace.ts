import { z } from 'zod';
import { EnvironmentError } from '../../../base/errors.ts';
import { listMembers } from '../../../model/cluster/cluster.ts';
import { spareRoles } from '../../../model/cluster/mode.ts';
import { findSpare } from '../../../model/cluster/topology.ts';
import { defineStep } from '../../../runner/steps/step.ts';
import { replaceNode } from './replace-node.ts';
import { upgradeContext, upgradeNeeds } from './roll.ts';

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
    `replace the dead ${role} with ${findSpare(topology, role)!.name}, which gets ${role === 'broker' ? 'a new' : 'the same'} id`,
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
