/** Only the warm-up shows whether a service of a Compose project writes to a topic or to the store. */

import { z } from 'zod';
import { skipFault } from '../../../../faults/damage.ts';
import { defineFault } from '../../../../faults/fault.ts';
import { request } from '../../../../faults/request.ts';
import { isService } from '../../../../model/cluster/topology.ts';
import { pauseStore } from './pause-store.ts';

const dropWrites = request.parameters.parse({
  client: 'service',
  api: 'Produce',
  do: 'lose-request',
  connection: 'hangs',
});

export const holdOutput = defineFault({
  kind: 'hold-output',
  summary:
    'drops the writes of a service to the next topic of its chain, or else freezes --store; healed by undoing that',
  target: 'cluster',
  needs: ['compose'],
  needsService: 'output',
  parameters: z.strictObject({}),
  async inject(context) {
    const { service, cluster } = context;
    const links = cluster.topology.links.filter(({ source }) => isService(source));
    if (service?.nextTopic !== undefined) return await request.inject(context, links, dropWrites);
    if (service?.store !== undefined) return await pauseStore.inject(context, null, {});
    return skipFault(
      'a crash before the result is stored',
      'kafka-chaos cannot hold the result back without --store',
    );
  },
});
