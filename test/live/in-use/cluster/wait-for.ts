import { setTimeout as sleep } from 'node:timers/promises';

const atMostMs = 60_000;

/**
 * Repeats an attempt until it neither throws nor returns false.
 * @param what completes "it is not true that"
 * @throws Error after a minute
 */
export async function waitFor<T>(what: string, attempt: () => Promise<T | false>, pollMs = 150): Promise<T> {
  const deadline = performance.now() + atMostMs;
  for (;;) {
    let cause: unknown;
    try {
      const result = await attempt();
      if (result !== false) return result;
    } catch (error) {
      cause = error;
    }
    if (performance.now() > deadline)
      throw new Error(`after ${atMostMs / 1000} s, it is not true that ${what}: ${cause ?? 'no error'}`, {
        cause,
      });
    await sleep(pollMs);
  }
}
