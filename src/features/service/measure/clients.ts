/** The libraries and settings that the requests of a service show. */
import { z } from 'zod';
import { groupProtocols, rememberClient } from '../../../model/cluster/wire.ts';
import type { Fold } from '../../../model/history/measures/fold.ts';

export const serviceClient = z.object({
  clientId: z.string().describe('Its client id'),
  isOther: z
    .literal(true)
    .optional()
    .describe('It is a producer in another container of the Compose project'),
  software: z.string().optional().describe('The name that its library told the brokers'),
  version: z.string().optional().describe('The version that its library told the brokers'),
  group: z.string().optional().describe('Its consumer group'),
  groupProtocol: z.enum(groupProtocols).optional().describe('The protocol of that group'),
  isStaticMember: z.boolean().optional().describe('Whether it has a group.instance.id'),
  sessionMs: z.int().optional().describe('Its session timeout, in ms'),
  rebalanceMs: z.int().optional().describe('Its rebalance timeout, in ms'),
  fetchWaitMs: z.int().optional().describe('How long a broker may hold back its fetches, in ms'),
  isReadCommitted: z.boolean().optional().describe('Whether it reads only committed transactions'),
  acks: z.int().optional().describe('The acks of its writes; -1 is "all"'),
  produceTimeoutMs: z.int().optional().describe('The timeout in its Produce requests, in ms'),
  isIdempotent: z.boolean().optional().describe('Whether its writes have a producer id'),
  transactionMs: z.int().optional().describe('Its transaction timeout, in ms'),
});
export type ServiceClient = z.output<typeof serviceClient>;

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
