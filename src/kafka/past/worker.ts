import { setTimeout as sleep } from 'node:timers/promises';
import type { Admin } from '../requests/admin.ts';
import { describeError } from '../requests/request.ts';
import type { Round } from './work.ts';

/** `hurried` shortens only the pause after a success, because the number of failures is evidence. */
export type Pace = 'usual' | 'hurried' | 'paused';

export interface Worker {
  /** For a finding, such as "new idempotent producers". */
  name: string;
  /** The rounds so far: null for a success, and otherwise the error. */
  outcomes: readonly (string | null)[];
  /** The pace lasts until the result is disposed. A round that has begun always ends. */
  keepPace(pace: Pace): Disposable;
  /** Lets the present round end, so that its outcome is recorded. */
  stop(): Promise<void>;
}

/** Usually enough for the markers of a transaction. */
const hurriedMs = 100;
const longestSleepMs = 60_000;

/** Repeats a round until it is stopped. @param admin is closed then */
export function startWorker(name: string, round: Round, admin: Admin, intervalMs: number): Worker {
  const outcomes: (string | null)[] = [];
  let pace: Pace | 'stopped' = 'usual';
  let change = new AbortController();
  const setPace = (next: typeof pace): void => {
    if (pace !== 'stopped') pace = next;
    change.abort();
    change = new AbortController();
  };
  const getPauseMs = (): number => {
    if (pace === 'paused') return Infinity;
    return pace === 'hurried' && outcomes.at(-1) === null ? Math.min(hurriedMs, intervalMs) : intervalMs;
  };
  const repeat = async (): Promise<void> => {
    for (let endedMs = -Infinity; pace !== 'stopped';) {
      const leftMs = Math.ceil(endedMs + getPauseMs() - performance.now());
      if (leftMs > 0) await sleep(Math.min(leftMs, longestSleepMs), undefined, change).catch(() => {});
      else {
        outcomes.push(await round(admin, outcomes.length).then(() => null, describeError));
        endedMs = performance.now();
      }
    }
    await admin.close();
  };
  const ended = repeat();
  return {
    name,
    outcomes,
    keepPace(wanted) {
      setPace(wanted);
      return { [Symbol.dispose]: () => setPace('usual') };
    },
    stop() {
      setPace('stopped');
      return ended;
    },
  };
}
