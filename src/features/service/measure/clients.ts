/** The libraries and settings that the requests of a service show. */

import { type ServiceClient, serviceClient } from '../../../model/cluster/libraries/service-client.ts';
import { rememberClient } from '../../../model/cluster/wire.ts';
import type { Fold } from '../../../model/history/measures/fold.ts';

const otherProducer = serviceClient.pick({
  ...{ clientId: true, isOther: true, software: true, version: true },
  ...{ acks: true, produceTimeoutMs: true, isIdempotent: true },
});

/** Which service of a chain: the one that damaged records, or the one in which they waited. */
export type Blame = 'damagedBy' | 'delayedBy';

interface WithClients {
  clients?: ServiceClient[] | undefined;
  requests?: object | undefined;
  chain?:
    | ({ hops: { service: string; clients: ServiceClient[] }[] } & { [Each in Blame]?: number | undefined })
    | undefined;
}

export const findBlamedHop = (
  { chain }: WithClients,
  blame: Blame,
): { service: string; clients: ServiceClient[] } | undefined => chain?.hops[chain[blame] ?? -1];

export const listOwnClients = (service: WithClients, blame: Blame): ServiceClient[] =>
  findBlamedHop(service, blame)?.clients ?? service.clients?.filter(({ isOther }) => !isOther) ?? [];

/** The clients that inputs pass through. Another container is among them only as the API for the inputs. */
export const listClientsOnPath = (service: WithClients): ServiceClient[] | undefined =>
  service.chain?.hops.flatMap(({ clients }) => clients) ??
  service.clients?.filter(({ isOther }) => !isOther || service.requests);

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
