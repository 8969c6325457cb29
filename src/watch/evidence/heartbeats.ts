/**
 * Finds out which brokers answer. A dead broker stays in the metadata until its session expires, so metadata alone misses most of the
 * outage that it causes.
 */

import type { RunClock } from '../../history/clock.ts';
import type { BrokerConnections } from '../../kafka/broker-connections.ts';
import { getBudget } from '../../kafka/budget/broker-budget.ts';
import { platformaticError } from '../../kafka/client-errors.ts';
import { sendHeartbeat } from '../../kafka/partition-offsets.ts';

export interface Silence {
  /** When the broker last answered, in ns since the run began. */
  sinceNs: number;
  /** When that was noticed. */
  noticedNs: number;
  /** Whether its port was closed, as that of a stopped process is. */
  isClosed: boolean;
}

export interface Heartbeats {
  /** Sends the requests that are due. It is called every `tickMs`. */
  tick(brokers: ReadonlyMap<number, string>): void;
  /** By broker id. */
  silent: ReadonlyMap<number, Silence>;
}

export const tickMs = 100;
/** Counted in ticks, because no tick happens while this machine stalls. */
const silentAfterTicks = 5;
const requestsPerTick = 2;

interface Pulse {
  answeredNs: number;
  /** The broker reads no request until then, because of a quota. */
  mutedUntilNs?: number;
  isAsking: boolean;
  /** How many responses the broker had sent to any client of kafka-chaos at the last tick. */
  responses?: number;
  /** Since the first request that has not been answered; null if there is none. */
  waitedTicks: number | null;
  isClosed: boolean;
}

/** @param connections must not be used for large requests, behind which a heartbeat would wait */
export function trackHeartbeats(connections: BrokerConnections, clock: RunClock): Heartbeats {
  const pulses = new Map<number, Pulse>();
  const silent = new Map<number, Silence>();
  let ticks = 0;

  const ask = async (broker: number, server: string, pulse: Pulse) => {
    pulse.isAsking = true;
    pulse.waitedTicks ??= 0;
    try {
      const throttleMs = await connections.send(server, sendHeartbeat);
      pulse.mutedUntilNs = clock.now() + throttleMs * 1e6;
      Object.assign(pulse, { answeredNs: clock.now(), waitedTicks: null, isClosed: false });
      silent.delete(broker);
    } catch (error) {
      pulse.isClosed ||= platformaticError(error as Error).name !== 'CLIENT_TIMEOUT';
    }
    pulse.isAsking = false;
  };

  return {
    silent,
    tick(brokers) {
      ticks++;
      for (const broker of pulses.keys().filter((id) => !brokers.has(id))) {
        pulses.delete(broker);
        silent.delete(broker);
      }
      const everyTicks = Math.ceil(brokers.size / requestsPerTick);
      [...brokers].forEach(([broker, server], turn) => {
        const first = { answeredNs: clock.now(), isAsking: false, waitedTicks: null, isClosed: false };
        const pulse: Pulse = pulses.get(broker) ?? first;
        pulses.set(broker, pulse);
        // The heartbeat may still be waiting for its turn to reconnect, while the broker already serves the probe.
        const { responses } = getBudget(server);
        if (pulse.waitedTicks !== null && responses > (pulse.responses ?? responses)) {
          Object.assign(pulse, { answeredNs: clock.now(), waitedTicks: 0, isClosed: false });
          silent.delete(broker);
        }
        pulse.responses = responses;
        if (pulse.waitedTicks !== null && ++pulse.waitedTicks >= silentAfterTicks) {
          const noticedNs = silent.get(broker)?.noticedNs ?? clock.now();
          silent.set(broker, { sinceNs: pulse.answeredNs, noticedNs, isClosed: pulse.isClosed });
        }
        const isDue = (ticks + turn) % everyTicks === 0 && clock.now() >= (pulse.mutedUntilNs ?? 0);
        if (!pulse.isAsking && isDue) void ask(broker, server, pulse);
      });
    },
  };
}
