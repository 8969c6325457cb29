/** Saves the wait for a session timeout, in an experiment that judges only records. */
import { z } from 'zod';
import { waitUntil } from '../../../../base/promises.ts';
import { describeGroups } from '../../../../kafka/requests/group-members.ts';
import { removeMembers, sendToCoordinator } from '../../../../kafka/requests/group-offsets.ts';
import { isExisting } from '../../../../model/cluster/cluster.ts';
import { defineStep } from '../../../../runner/steps/step.ts';

/** The default session timeout. */
const joinWithinMs = 45_000;
/** A service that gives up at an error does so at once, or with its next batch. */
const exitWithinMs = 15_000;

export const endSession = defineStep({
  kind: 'end-session',
  summary:
    'if an instance of the service was killed or exits by itself, removes its old consumers from their group, as the session timeout would',
  schema: z.strictObject({ do: z.literal('end-session') }),
  describe: () => 'remove the old consumers from their group, instead of waiting for the session timeout',
  async execute(_, { service, cluster, admin, emit, signal }) {
    if (service?.group === undefined || isExisting(cluster)) return;
    const { group, instances } = service;
    // Living members could not be told from dead ones.
    if (instances.length !== 1 || (await service.hasOtherClients?.())) return;
    if (!(await service.untilFlowingOrEnded(exitWithinMs))) return;
    const before = service.listMembersBeforeFault();
    const isDown = instances[0]!.pid() === undefined;
    const isEnded = (): Promise<boolean> =>
      sendToCoordinator(admin.connections, group, async (coordinator) => {
        const members = (await describeGroups(coordinator, [group])).flatMap((each) => each.members);
        const dead = members.map(({ id }) => id).filter((id) => isDown || before.includes(id));
        if (dead.length === 0) return true;
        // An empty group would delay its next member by group.initial.rebalance.delay.ms.
        if (!isDown && dead.length === members.length) return false;
        await removeMembers(coordinator, group, dead);
        emit({ kind: 'note', what: `removed the old consumers from the group ${group}` });
        return true;
      });
    // The new group protocols of Kafka 4 refuse the request. The sessions then expire by themselves.
    await waitUntil(() => isEnded().catch(() => true), { atMostMs: joinWithinMs, pollMs: 100, signal });
  },
});
