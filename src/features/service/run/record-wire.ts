/** Copies what the proxy sees of a service's requests into the history of one run. */

import { pause } from '../../../kafka/workloads/observers/observation.ts';
import type { Wire, WireStep } from '../../../model/cluster/abilities/network.ts';
import { getTopic } from '../../../model/cluster/partitions.ts';
import { rememberClient, type WireClient, type WireEventBody } from '../../../model/cluster/wire.ts';
import type { Emit, RunClock } from '../../../model/history/clock.ts';

/** What the tested service has done since its start. */
interface SeenOnWire {
  clients: Map<string, WireClient>;
  /** The partitions that it has fetched. */
  sources: Set<string>;
  /** Its Metadata requests. */
  lookups: number;
  /** When its first request was seen, by `performance.now()`. */
  firstAtMs?: number;
}

/** The topics and consumer groups that a service has used. */
export interface Traffic extends Record<'reads' | 'writes' | 'groups', Set<string>> {
  hasTransactions?: boolean;
}

export interface WireRecorder extends AsyncDisposable {
  seen: SeenOnWire;
  /** By service. */
  traffic: ReadonlyMap<string, Traffic>;
  /** Records the events until now. */
  catchUp(): Promise<void>;
  /** Records the remaining events, and the requests that are still open. */
  endRun(): Promise<void>;
  /** Begins the next run of the same service. */
  continue(): Promise<void>;
}

const takeEveryMs = 500;
const timeFields = ['fromNs', 'toNs', 'atNs'] as const;
type TimedEvent = WireEventBody & Partial<Record<(typeof timeFields)[number], number>>;

const getEndNs = ({ toNs, atNs }: TimedEvent): number => toNs ?? atNs ?? 0;

/** Call it before the service starts. Nothing here throws: a failure becomes a `wire-gap`. */
export async function recordWire(
  wire: Wire | undefined,
  { clock, emit }: { clock: RunClock; emit: Emit },
  tested = '',
): Promise<WireRecorder> {
  const traffic = new Map<string, Traffic>();
  const seen: SeenOnWire = { clients: new Map(), sources: new Set(), lookups: 0 };
  let end = new AbortController();
  let recording = Promise.resolve();
  /** From the clock of the proxy to that of the run. */
  let offsetNs = Infinity;
  const take = async (step: WireStep): Promise<void> => {
    try {
      const sentNs = clock.now();
      const { nowNs, events } = await wire!.take(step);
      // The proxy has read its clock between the request and the response.
      offsetNs = Math.min(Math.max(offsetNs, sentNs - nowNs), clock.now() - nowNs);
      for (const event of events.toSorted((a, b) => getEndNs(a) - getEndNs(b)) as TimedEvent[]) {
        for (const field of timeFields)
          if (event[field] !== undefined) event[field] = Math.max(0, event[field] + offsetNs);
        emit(event);
        if (!event.isOther) remember(event, seen);
        addTraffic(event, event.service ?? tested, traffic);
      }
    } catch {
      emit({ kind: 'wire-gap' });
    }
  };
  const poll = async (signal: AbortSignal): Promise<void> => {
    for (let isLast = false; !isLast;) {
      await pause(takeEveryMs, signal);
      isLast = signal.aborted;
      await take(isLast ? 'end' : 'poll');
    }
  };
  const begin = async (step: WireStep): Promise<void> => {
    if (wire === undefined) return;
    [end, offsetNs] = [new AbortController(), Infinity];
    await take(step);
    recording = poll(end.signal);
  };
  const endRun = (): Promise<void> => {
    end.abort();
    return recording;
  };
  await begin('start');
  return {
    seen,
    traffic,
    catchUp: async () => wire && (await take('poll')),
    endRun,
    continue: () => begin('continue'),
    [Symbol.asyncDispose]: endRun,
  };
}

function remember(event: WireEventBody, seen: SeenOnWire): void {
  if (event.kind === 'wire-requests') seen.firstAtMs ??= performance.now();
  if (event.kind === 'wire-client') rememberClient(seen.clients, event);
  if (event.kind === 'wire-fetch') seen.sources.add(event.source);
  if (event.kind === 'wire-requests' && event.api === 'Metadata') seen.lookups += event.count;
}

function addTraffic(event: WireEventBody, service: string, all: Map<string, Traffic>): void {
  const own = all.getOrInsert(service, { reads: new Set(), writes: new Set(), groups: new Set() });
  if (event.kind === 'wire-fetch') own.reads.add(getTopic(event.source));
  if (event.kind === 'wire-client' && event.group !== undefined) own.groups.add(event.group);
  if (event.kind === 'wire-client' && event.transactionMs !== undefined) own.hasTransactions = true;
  if (event.kind === 'wire-requests' && event.outcome === 'ok')
    for (const topic of event.topics ?? []) own.writes.add(topic);
}
