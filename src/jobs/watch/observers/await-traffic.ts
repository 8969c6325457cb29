/** Waits until the user's producers or consumers have resumed after the change. */
import { waitUntil } from '../../../base/promises.ts';
import type { Say } from '../../../base/say.ts';
import { listNames } from '../evidence/scene.ts';

/**
 * Longer than the default session of a consumer (45 s), and than the time between two commits of Kafka
 * Connect (60 s).
 */
const resumesWithinMs = 90_000;
/** Shorter waits are not worth a message. */
const quietSamples = 3;

export interface Patience {
  /** How long the cluster may still need. */
  waitMs: number;
  say: Say;
  signal: AbortSignal;
}

/** @param findAwaited takes a sample, and returns the names of all that has not resumed */
export async function awaitTraffic(
  what: string,
  findAwaited: () => Promise<string[]>,
  pauseMs: number,
  { waitMs, say, signal }: Patience,
): Promise<void> {
  let samples = 0;
  const hasResumed = async () => {
    const awaited = await findAwaited();
    if (awaited.length > 0 && ++samples === quietSamples) say(`waiting for ${what}: ${listNames(awaited)}`);
    return awaited.length === 0;
  };
  const pollMs = Math.min(5_000, Math.max(1_000, pauseMs));
  await waitUntil(hasResumed, { atMostMs: Math.min(waitMs, resumesWithinMs), pollMs, signal });
}
