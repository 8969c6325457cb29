/** What a history says about the reasons for which clients waited. delays.ts judges it. */

import type { Event, EventOf } from '../../entry.ts';
import { hasEffect } from '../../fault-effects.ts';
import type { Fold } from '../fold.ts';
import { nsPerMs, type Span } from '../time.ts';

/** The timeouts of a client in ms, by their names in the Java client. */
export type Timeouts = Readonly<Record<string, number>>;

export interface DelayEvidence {
  /** Log lines of group coordinators. */
  groups: { timeNs: number; what: 'rebalance-began' | 'member-expired' | 'group-stable'; group: string }[];
  /** When a broker was declared dead. */
  declaredDeadNs: number[];
  leaders: EventOf<'leadership'>[];
  /** Requests for a partition that a broker answered, without pauses. */
  contacts: EventOf<'contact'>[];
  /** When a client logged that a broker did not answer in time. */
  timeouts: EventOf<'request-timeout'>[];
  /** When a fetch of the run's consumer ended that had waited for records as long as it may. */
  idleFetchesNs: number[];
  /** When a fault had cut off the consumer of the run. */
  cuts: Span[];
  /** When DNS was broken for all clients, including the probe. */
  dnsFailures: Span[];
  /** When faults were active that let requests wait, such as a frozen broker. */
  hanging: Span[];
  /** When a fault throttled the producers with these client ids. */
  quotas: (Span & { clientIds: string[] })[];
  /** When a paused node ran again. */
  resumedNs: number[];
  /** What the library of the application, or of a client program, logged about its own waiting. */
  waits: (Span &
    Pick<EventOf<'app-wait'>, 'cause' | 'setting' | 'value'> & { client: string; does: string })[];
  /** When clients that kafka-chaos did not start sent requests, without pauses. */
  requests: Span[];
  /** The default timeouts of the library of each client that kafka-chaos did not start, by its client id. */
  foreign: Map<string, Timeouts>;
  /** What their libraries call the settings. */
  names: Record<string, string>;
}

export function collectDelayEvidence(): Fold<DelayEvidence> {
  const evidence: DelayEvidence = {
    groups: [],
    declaredDeadNs: [],
    leaders: [],
    contacts: [],
    timeouts: [],
    idleFetchesNs: [],
    cuts: [],
    dnsFailures: [],
    hanging: [],
    quotas: [],
    resumedNs: [],
    waits: [],
    requests: [],
    foreign: new Map(),
    names: {},
  };
  return {
    readsOnlyEvents: true,
    add(entry) {
      if (entry.type === 'event') addEvent(evidence, entry);
    },
    result: () => evidence,
  };
}

/** The list that gets the time in which this fault is active. */
function selectSpans({ cuts, dnsFailures, hanging, quotas }: DelayEvidence, fault: string): Span[] {
  if (hasEffect(fault, 'throttles')) return quotas;
  if (hasEffect(fault, 'cuts off the consumer')) return cuts;
  return hasEffect(fault, 'breaks DNS for clients') ? dnsFailures : hanging;
}

function addEvent(evidence: DelayEvidence, event: Event): void {
  const { timeNs } = event;
  if (event.kind === 'leadership') {
    evidence.leaders.push(event);
  } else if (event.kind === 'contact') {
    evidence.contacts.push(event);
  } else if (event.kind === 'request-timeout') {
    evidence.timeouts.push(event);
  } else if (event.kind === 'idle-fetch') {
    evidence.idleFetchesNs.push(timeNs);
  } else if (event.kind === 'fault-injected' && hasEffect(event.fault, 'throttles')) {
    const clientIds = String(event.evidence['client ids']).split(', ');
    evidence.quotas.push({ fromNs: timeNs, toNs: Infinity, clientIds });
  } else if (event.kind === 'fault-injected' || event.kind === 'fault-healed') {
    if (hasEffect(event.fault, 'closes connections')) return;
    if (event.kind === 'fault-healed' && hasEffect(event.fault, 'freezes')) evidence.resumedNs.push(timeNs);
    const spans = selectSpans(evidence, event.fault);
    if (event.kind === 'fault-injected') spans.push({ fromNs: timeNs, toNs: Infinity });
    else for (const span of spans) span.toNs = Math.min(span.toNs, timeNs);
  } else if (event.kind === 'app-wait') {
    const { cause, setting, value, isAhead, client = 'app', does = 'serves' } = event;
    const waitNs = (event.ms ?? Infinity) * nsPerMs;
    const span = isAhead
      ? { fromNs: timeNs, toNs: timeNs + waitNs }
      : { fromNs: timeNs - waitNs, toNs: timeNs };
    evidence.waits.push({ ...span, cause, setting, value, client, does });
  } else if (event.kind === 'foreign-requests') {
    evidence.requests.push(event);
  } else if (event.kind === 'foreign-client') {
    evidence.foreign.set(event.client, event.timeouts);
    Object.assign(evidence.names, event.names);
  } else if (event.kind === 'node-log') {
    const { what, line } = event;
    if (what === 'fenced' || what === 'session-expired') evidence.declaredDeadNs.push(timeNs);
    if (what !== 'rebalance-began' && what !== 'member-expired' && what !== 'group-stable') return;
    const group = /(?:\[GroupId| group) ([^\s\]]+)/.exec(line)?.[1];
    if (group !== undefined) evidence.groups.push({ timeNs, what, group });
  }
}
