/** Saves the wait for a session timeout, in an experiment that judges only records. */
import { z } from 'zod';
import { removeMembers, sendToCoordinator } from '../../kafka/requests/group-offsets.ts';
import { isExisting } from '../../model/cluster/cluster.ts';
import { defineStep } from './step.ts';

export const endSession = defineStep({
  kind: 'end-session',
  summary: 'removes the consumers of a killed service from their group, as the session timeout would',
  schema: z.strictObject({ do: z.literal('end-session') }),
  describe: () => 'remove the killed consumers from their group, instead of waiting for the session timeout',
  async execute(_, { service, cluster, admin, emit }) {
    if (service?.group === undefined || isExisting(cluster)) return;
    const { group, instances } = service;
    // Living members cannot be told from dead ones.
    if (instances.some((each) => each.pid() !== undefined) || (await service.hasOtherClients?.())) return;
    try {
      await sendToCoordinator(admin.connections, group, (coordinator) => removeMembers(coordinator, group));
      emit({ kind: 'note', what: `removed the killed consumers from the group ${group}` });
    } catch {
      // The new group protocol of Kafka 4 refuses the request. The sessions then expire by themselves.
    }
  },
});
