/** Starts a further instance of a service, like an autoscaler or a rolling deployment. */
import { z } from 'zod';
import { UsageError } from '../../../../base/errors.ts';
import { skipFault } from '../../../../faults/damage.ts';
import { defineFault } from '../../../../faults/fault.ts';

export const addInstance = defineFault({
  kind: 'add-instance',
  summary:
    'starts a further instance of the service, and waits until it has taken over partitions; healed by stopping it with SIGTERM',
  target: 'cluster',
  needs: [],
  needsService: 'instance',
  parameters: z.strictObject({}),
  async inject({ service }) {
    if (service === undefined) throw new UsageError('the fault add-instance needs a service');
    const added = await service.addInstance();
    if ('obstacle' in added) return skipFault('partitions that move to another instance', added.obstacle);
    const { instance, partitions, stop } = added;
    return { evidence: { instance, partitions }, undo: stop, awaitHealed: async () => ({}) };
  },
});
