/** Extends a change whose command only asks for restarts, as `kubectl rollout restart` does. */

import type { Entry } from '../../model/history/entry.ts';

export interface Restarts {
  notice(entry: Entry): void;
  /**
   * Call it when the command has exited.
   * @returns a test of whether the change is over, given how long a first restart may take to begin
   */
  expectEnd(): (beginsWithinMs: number) => boolean;
  /** @returns how many brokers have not restarted, if restarts continued after the command had exited */
  countLeftOut(): number;
}

/** Covers the usual preStop hook of a pod, and the controlled shutdown of its broker. */
export const restartBeginsWithinMs = 15_000;
/** The next broker stops only after the previous one has caught up, and its pod has become ready. */
const nextRestartWithinMs = 120_000;

/** @param returnsWithinMs after this time, a broker that has left counts as removed */
export function followRestarts(brokers: number, returnsWithinMs: number): Restarts {
  const absent = new Set<number>();
  const stopped = new Set<number>();
  let lastStopMs: number | undefined;
  let lastEventMs = 0;
  let exitMs = Infinity;
  return {
    notice(entry) {
      if (entry.kind !== 'brokers' || (entry.what !== 'left' && entry.what !== 'joined')) return;
      lastEventMs = performance.now();
      if (entry.what === 'joined') return void absent.delete(entry.broker!);
      lastStopMs = lastEventMs;
      for (const each of [absent, stopped]) each.add(entry.broker!);
    },
    countLeftOut: () => ((lastStopMs ?? 0) < exitMs ? 0 : Math.max(0, brokers - stopped.size)),
    expectEnd() {
      exitMs = performance.now();
      return (beginsWithinMs) => {
        if (lastStopMs === undefined) return performance.now() - exitMs >= beginsWithinMs;
        const quietMs = performance.now() - lastEventMs;
        if (lastStopMs < exitMs) return true;
        if (absent.size > 0) return quietMs >= returnsWithinMs;
        return stopped.size >= brokers || quietMs >= nextRestartWithinMs;
      };
    },
  };
}
