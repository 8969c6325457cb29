/** What the service asked of the brokers, and what they answered. See model/cluster/wire.ts. */
import type { EventOf } from '../../../model/history/entry.ts';
import type { Fold } from '../../../model/history/measures/fold.ts';
import { nsPerMs, type Span } from '../../../model/history/measures/time.ts';

export type Requests = EventOf<'wire-requests'>;

export interface WireHistory {
  clients: EventOf<'wire-client'>[];
  requests: Requests[];
  told: EventOf<'wire-told'>[];
  generations: EventOf<'wire-generation'>[];
  commits: EventOf<'wire-commit'>[];
  offsets: EventOf<'wire-offset'>[];
  fetches: EventOf<'wire-fetch'>[];
  connections: EventOf<'wire-connections'>[];
}

/** Without the offsets, which belong to the model of progress. */
export type RequestHistory = Pick<WireHistory, 'clients' | 'requests' | 'told' | 'connections'>;

/** An event stands for all equal observations within this time. */
export const sliceNs = 500 * nsPerMs;

/** Its result is undefined unless all requests were seen, because a missing request is evidence too. */
export function trackWireHistory(): Fold<WireHistory | undefined> {
  const wire: WireHistory = {
    clients: [],
    requests: [],
    told: [],
    generations: [],
    commits: [],
    offsets: [],
    fetches: [],
    connections: [],
  };
  let hasGap = false;
  return {
    add(entry) {
      if ('isOther' in entry) return;
      if (entry.kind === 'wire-gap') hasGap = true;
      if (entry.kind === 'wire-client') wire.clients.push(entry);
      if (entry.kind === 'wire-requests') wire.requests.push(entry);
      if (entry.kind === 'wire-told') wire.told.push(entry);
      if (entry.kind === 'wire-generation') wire.generations.push(entry);
      if (entry.kind === 'wire-commit') wire.commits.push(entry);
      if (entry.kind === 'wire-offset') wire.offsets.push(entry);
      if (entry.kind === 'wire-fetch') wire.fetches.push(entry);
      if (entry.kind === 'wire-connections') wire.connections.push(entry);
    },
    result: () => (hasGap || wire.requests.length === 0 ? undefined : wire),
  };
}

export const getTopic = (source: string): string => source.replace(/-\d+$/, '');

export const isUnanswered = ({ outcome }: Pick<Requests, 'outcome'>): boolean =>
  ['gave-up', 'closed', 'open'].includes(outcome);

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
