/** What the service asked of the brokers, and what they answered. See model/cluster/wire.ts. */
import { sum } from 'd3-array';
import { type ServiceClient, serviceClient } from '../../../model/cluster/libraries/service-client.ts';
import { rememberClient } from '../../../model/cluster/wire.ts';
import type { EventOf } from '../../../model/history/entry.ts';
import {
  combineFolds,
  type Fold,
  filterEntries,
  listEvents,
  mapResult,
} from '../../../model/history/measures/fold.ts';
import { nsPerMs, type Span } from '../../../model/history/measures/time.ts';

export type Requests = EventOf<'wire-requests'>;

const collectWireEvents = () =>
  combineFolds({
    clients: listEvents('wire-client'),
    requests: listEvents('wire-requests'),
    told: listEvents('wire-told'),
    generations: listEvents('wire-generation'),
    commits: listEvents('wire-commit'),
    offsets: listEvents('wire-offset'),
    fetches: listEvents('wire-fetch'),
    connections: listEvents('wire-connections'),
    gaps: listEvents('wire-gap'),
  });
export type WireHistory = ReturnType<ReturnType<typeof collectWireEvents>['result']>;

/** Without the offsets, which belong to the model of progress. */
export type RequestHistory = Pick<WireHistory, 'clients' | 'requests' | 'told' | 'connections'>;

/** An event stands for all equal observations within this time. */
export const sliceNs = 500 * nsPerMs;

/** Its result is undefined unless all requests were seen, because a missing request is evidence too. */
export function trackWireHistory(): Fold<WireHistory | undefined> {
  const own = filterEntries(collectWireEvents(), (entry) => !('isOther' in entry));
  return mapResult(own, (wire) => (wire.gaps.length > 0 || wire.requests.length === 0 ? undefined : wire));
}

export const getTopic = (source: string): string => source.replace(/-\d+$/, '');

export const isUnanswered = ({ outcome }: Pick<Requests, 'outcome'>): boolean =>
  ['gave-up', 'closed', 'open'].includes(outcome);

export const countRequests = (requests: readonly Requests[]): number => sum(requests, ({ count }) => count);

/** The coordinator has accepted that a consumer leaves its group. */
export const isLeave = ({ api, outcome }: Requests): boolean => api === 'LeaveGroup' && outcome === 'ok';

/** @returns undefined unless all consumers have the same */
export function findSessionMs(wire: RequestHistory | undefined): number | undefined {
  const [sessionMs, other] = new Set(wire?.clients.flatMap(({ sessionMs }) => sessionMs ?? []));
  return other === undefined ? sessionMs : undefined;
}

/** The connections that ended before they reached their broker. */
export const listFailedDials = ({ connections }: RequestHistory): (Span & { broker: string })[] =>
  connections.flatMap(({ broker, failed, timeNs }) =>
    failed > 0 ? { broker, fromNs: timeNs - sliceNs, toNs: timeNs } : [],
  );

/** When each broker refused connections. Attempts to connect leave no trace then. */
export function listRefusals({ connections }: RequestHistory): (Span & { broker: string })[] {
  const refusals: (Span & { broker: string })[] = [];
  for (const { broker, isRefusing, timeNs } of connections) {
    const ongoing = refusals.find((each) => each.broker === broker && each.toNs === Infinity);
    if (ongoing && !isRefusing) ongoing.toNs = timeNs;
    if (!ongoing && isRefusing) refusals.push({ broker, fromNs: timeNs - sliceNs, toNs: Infinity });
  }
  return refusals;
}

const otherProducer = serviceClient.pick({
  clientId: true,
  isOther: true,
  software: true,
  version: true,
  acks: true,
  produceTimeoutMs: true,
  isIdempotent: true,
});

/** The libraries and settings that the requests show. Clients that differ only in their id count as one. */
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
