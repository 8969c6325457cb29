/**
 * Gives the brokers another IP address under the same names, as Kubernetes does for a new pod. The old
 * address refuses new connections. Open ones stay, so use it while the brokers are down.
 */
import { z } from 'zod';
import { UsageError } from '../../../../base/errors.ts';
import { defineFault } from '../../../../faults/fault.ts';

export const changeAddress = defineFault({
  kind: 'change-address',
  summary: "gives the brokers' names another IP address in a Compose project; needs no healing",
  target: 'cluster',
  needs: ['compose'],
  needsService: 'names',
  isMomentary: true,
  parameters: z.strictObject({}),
  async inject({ service }) {
    if (service?.changeAddress === undefined)
      throw new UsageError('the fault change-address needs --compose');
    return { evidence: await service.changeAddress(), undo: async () => {}, awaitHealed: async () => ({}) };
  },
});
