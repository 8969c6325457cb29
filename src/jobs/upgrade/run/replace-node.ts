/**
 * Replaces a machine that never comes back by a new one, as an administrator does it, with Kafka's own
 * commands.
 */

import { fetchFeatures } from '../../../kafka/requests/features.ts';
import type { Role } from '../../../model/cluster/topology.ts';
import { replaceBroker } from './replacement/broker.ts';
import type { Replacement } from './replacement/parts.ts';
import { replaceVoter } from './replacement/voter.ts';
import { changeVoterLists } from './replacement/voter-lists.ts';
import type { UpgradeContext } from './upgrade-context.ts';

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
