/**
 * Finds out which brokers answer. A dead broker stays in the metadata until its session expires, so metadata
 * alone misses most of the outage that it causes.
 */

import type { BrokerConnections } from '../../../kafka/requests/broker-connections.ts';
import { getBudget } from '../../../kafka/requests/budget/broker-budget.ts';
import { platformaticError } from '../../../kafka/requests/client-errors.ts';
import { sendHeartbeat } from '../../../kafka/requests/partition-offsets.ts';
import type { RunClock } from '../../../model/history/clock.ts';
import type { Silence } from '../events.ts';
import type { Snapshot } from './context.ts';

interface Heartbeats {
  /** Sends the requests that are due. It is called every `tickMs`. */
  tick(brokers: ReadonlyMap<number, string>): void;
  /** Looks for silent brokers that join an ISR. */
  add(snapshot: Snapshot): void;
  /** By broker id. */
  silent: ReadonlyMap<number, Silence>;
}

export const tickMs = 100;
/** Counted in ticks, because no tick happens while this machine stalls. */
const silentAfterTicks = 5;
const requestsPerTick = 2;

interface HeartbeatState {
  answeredNs: number;
  /** The broker reads no request until then, because of a quota. */
  mutedUntilNs?: number;
  isAsking: boolean;
  /** How many responses the broker had sent to any client of kafka-chaos at the last tick. */
  responses?: number;
  /** Since the first request that has not been answered; null if there is none. */
  waitedTicks: number | null;
  isClosed: boolean;
  refusal?: string | undefined;
}

/**
 * @param connections must not be used for large requests, behind which a heartbeat would wait
 * @param inspectFailure gets the error of each failed heartbeat, and returns the `refusal` if it is one
 */
export function trackHeartbeats(
  connections: BrokerConnections,
  clock: RunClock,
  inspectFailure: (error: Error) => string | undefined = () => undefined,
): Heartbeats {
  const states = new Map<number, HeartbeatState>();
  const silent = new Map<number, Silence>();
  /** By broker, the last snapshot before it joined an ISR. */
  const joinedAfterNs = new Map<number, number>();
  /** The brokers that have answered since they registered. */
  const reached = new Set<number>();
  let previous: Snapshot | undefined;
  let ticks = 0;

  const hasJoinedIsr = (broker: number, silentSinceNs: number) =>
    (joinedAfterNs.get(broker) ?? -Infinity) > (reached.has(broker) ? silentSinceNs : -Infinity);
  const noteAnswer = (broker: number, state: HeartbeatState, waitedTicks: HeartbeatState['waitedTicks']) => {
    Object.assign(state, { answeredNs: clock.now(), waitedTicks, isClosed: false, refusal: undefined });
    silent.delete(broker);
    reached.add(broker);
  };

  const ask = async (broker: number, server: string, state: HeartbeatState) => {
    state.isAsking = true;
    state.waitedTicks ??= 0;
    try {
      const throttleMs = await connections.send(server, sendHeartbeat);
      state.mutedUntilNs = clock.now() + throttleMs * 1e6;
      noteAnswer(broker, state, null);
    } catch (error) {
      state.isClosed ||= platformaticError(error as Error).name !== 'CLIENT_TIMEOUT';
      state.refusal = inspectFailure(error as Error) ?? state.refusal;
    }
    state.isAsking = false;
  };

  return {
    silent,
    add(snapshot) {
      for (const { name, isr } of snapshot.partitions.values()) {
        const before = previous?.partitions.get(name)?.isr ?? isr;
        for (const id of isr) if (!before.includes(id)) joinedAfterNs.set(id, previous!.askedNs);
      }
      for (const [broker, silence] of silent) silence.hasJoinedIsr = hasJoinedIsr(broker, silence.sinceNs);
      previous = snapshot;
    },
    tick(brokers) {
      ticks++;
      for (const broker of states.keys().filter((id) => !brokers.has(id))) {
        for (const each of [states, silent, reached, joinedAfterNs]) each.delete(broker);
      }
      const everyTicks = Math.ceil(brokers.size / requestsPerTick);
      [...brokers].forEach(([broker, server], turn) => {
        const first = { answeredNs: clock.now(), isAsking: false, waitedTicks: null, isClosed: false };
        const state = states.getOrInsert(broker, first);
        // The heartbeat may still be waiting for its turn to reconnect, while the broker already serves the
        // probe.
        const { responses } = getBudget(server);
        if (state.waitedTicks !== null && responses > (state.responses ?? responses))
          noteAnswer(broker, state, 0);
        state.responses = responses;
        if (state.waitedTicks !== null && ++state.waitedTicks >= silentAfterTicks) {
          const noticedNs = silent.get(broker)?.noticedNs ?? clock.now();
          const { answeredNs: sinceNs, isClosed, refusal } = state;
          silent.set(broker, {
            sinceNs,
            noticedNs,
            isClosed,
            refusal,
            hasJoinedIsr: hasJoinedIsr(broker, sinceNs),
          });
        }
        const isDue = (ticks + turn) % everyTicks === 0 && clock.now() >= (state.mutedUntilNs ?? 0);
        if (!state.isAsking && isDue) void ask(broker, server, state);
      });
    },
  };
}
