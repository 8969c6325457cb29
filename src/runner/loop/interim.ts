/** What a step can know about the run so far. The verdict uses none of it, only the finished history. */

import { waitUntil } from '../../base/promises.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { RunClock } from '../../model/history/clock.ts';
import type { Entry } from '../../model/history/entry.ts';
import { stalls } from '../../model/history/measures/stalls.ts';
import { nsPerMs } from '../../model/history/measures/time.ts';

export interface Interim {
  /** The longest time between two successes of a client that has ended since the last call. */
  takeLongestGapMs(): number;
  /** Waits until no client's last success is older than this, but gives up on clients that have stopped. */
  waitForClients(ageMs: number, signal: AbortSignal): Promise<void>;
  /** Gives up if the machine stays busy. */
  waitForFreeCpus(signal: AbortSignal): Promise<void>;
  /** Measures the history so far. That takes seconds of CPU time. */
  evaluate(): Promise<Run>;
}

const atMostMs = 30_000;
const calmForMs = 3_000;

/** `notice` needs every entry of the history. */
export function trackInterim(
  clock: RunClock,
  evaluate: Interim['evaluate'],
): Interim & { notice(entry: Entry): void } {
  const machine = stalls();
  const lastSuccessNs = new Map<string, number>();
  let longestGapNs = 0;
  return {
    evaluate,
    notice(entry) {
      if (entry.type === 'event') return machine.add(entry);
      if (entry.outcome !== 'ok') return;
      const client = `${entry.kind} ${entry.process} ${entry.partition}`;
      longestGapNs = Math.max(longestGapNs, entry.completedNs - (lastSuccessNs.get(client) ?? Infinity));
      lastSuccessNs.set(client, entry.completedNs);
    },
    takeLongestGapMs() {
      const ms = longestGapNs / nsPerMs;
      longestGapNs = 0;
      return ms;
    },
    async waitForClients(ageMs, signal) {
      const sinceNs = clock.now() - ageMs * nsPerMs;
      const listWaiting = () => [...lastSuccessNs].flatMap(([client, ns]) => (ns < sinceNs ? client : []));
      await waitUntil(async () => listWaiting().length === 0, { atMostMs, signal });
      for (const client of listWaiting()) lastSuccessNs.delete(client);
    },
    async waitForFreeCpus(signal) {
      const isCalm = async () =>
        !machine.wasStarved({ fromNs: clock.now() - calmForMs * nsPerMs, toNs: clock.now() });
      await waitUntil(isCalm, { atMostMs, pollMs: 500, signal });
    },
  };
}
