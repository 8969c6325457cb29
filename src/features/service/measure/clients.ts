/** The libraries and settings that the requests of a service show. */

import { type ServiceClient, serviceClient } from '../../../model/cluster/libraries/service-client.ts';
import { rememberClient } from '../../../model/cluster/wire.ts';
import type { Fold } from '../../../model/history/measures/fold.ts';

const otherProducer = serviceClient.pick({
  ...{ clientId: true, isOther: true, software: true, version: true },
  ...{ acks: true, produceTimeoutMs: true, isIdempotent: true },
});

/** Clients that differ only in their id count as one. */
export function trackClients(): Fold<ServiceClient[]> {
  const byId = new Map<string, ServiceClient>();
  return {
    add(entry) {
      if (entry.kind !== 'wire-client') return;
      if (!entry.isOther) rememberClient(byId, serviceClient.parse(entry));
      // An API in front of the service can stall its inputs, but the consumers of neighbours cannot.
      else if (entry.acks !== undefined) byId.set(`other ${entry.clientId}`, otherProducer.parse(entry));
    },
    result: () =>
      Array.from(
        Map.groupBy(byId.values(), ({ clientId: _, ...rest }) => JSON.stringify(rest)).values(),
        ([first]) => first!,
      ),
  };
}
