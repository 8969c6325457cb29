/**
 * Waits for a cluster that was started a moment ago: until all its nodes are there, it looks like a smaller
 * one.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';

/** On a busy machine, brokers need a minute. */
export const startsWithinMs = 120_000;
/** A broker answers a moment before the others know it. */
const unchangedForMs = 5_000;
/** A combined node loads its logs before it registers as a broker. */
const registersWithinMs = 30_000;
const pollMs = 1_000;

export interface ClusterView<T> {
  /** What the cluster is now, or why nobody can say it. */
  found: T | Error;
  /** The nodes that are still to come. */
  missing: readonly string[];
  /** The ids of controllers that may be combined nodes which have not registered as brokers yet. */
  possibleBrokers?: readonly number[];
  /** Whether nodes may follow that nobody knows yet. */
  isYoung: boolean;
}

/**
 * @returns the first complete answer; if nodes may follow, it has to stay the same for some seconds
 * @throws the error that was found, or an EnvironmentError that names the nodes which did not come
 */
export async function waitUntilComplete<T>(
  look: () => Promise<ClusterView<T>>,
  say: Say,
  signal?: AbortSignal,
): Promise<T> {
  const deadlineMs = performance.now() + startsWithinMs;
  let [last, sinceMs, said] = ['', 0, ''];
  for (;;) {
    const { found, missing, possibleBrokers = [], isYoung } = await look();
    const nowMs = performance.now();
    const answer = found instanceof Error ? found.message : JSON.stringify(found);
    if (answer !== last) [last, sinceMs] = [answer, nowMs];
    const doubtful = possibleBrokers.map((id) => `node ${id}`).join(', ');
    const stableMs = doubtful === '' ? unchangedForMs : registersWithinMs;
    if (missing.length === 0 && (!isYoung || nowMs - sinceMs >= stableMs)) {
      if (found instanceof Error) throw found;
      if (doubtful !== '') {
        say(
          `assuming that ${doubtful} ${possibleBrokers.length > 1 ? 'have' : 'has'} only the controller role. If that is wrong, run "attach" again when all brokers are up`,
        );
      }
      return found;
    }
    const names = missing.join(', ');
    if (nowMs >= deadlineMs) {
      throw new EnvironmentError(
        `${names || 'the cluster'} did not start within ${startsWithinMs / 1_000} s; check the node logs, then run "attach" again`,
      );
    }
    const awaited = names || (doubtful && `${doubtful} to register as a broker`);
    if (awaited !== '' && awaited !== said) say(`waiting for ${awaited}`);
    said = awaited;
    await sleep(pollMs, undefined, signal && { signal });
  }
}
