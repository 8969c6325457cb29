/** Waits until a healthy cluster has done every kind of work, and records what it does not do. */

import { EnvironmentError } from '../../base/errors.ts';
import { allSettledOrThrow, waitUntil } from '../../base/promises.ts';
import type { Emit, RunClock } from '../../model/history/clock.ts';
import { restoreLeaders } from '../requests/administration.ts';
import { pastTopics } from './ledger.ts';
import { listMovedPartitions, type Office, operations } from './operations.ts';
import type { Worker } from './worker.ts';

interface Proof {
  office: Office;
  /** Those that are still judged. */
  workers: readonly Worker[];
  clock: RunClock;
  emit: Emit;
  signal: AbortSignal;
}

const atMostMs = 30_000;
/**
 * In a row. So many reach three brokers, include an abort, and show that a transaction has ended, because the
 * next one could begin.
 */
const neededRounds = 3;
/** Every client retries this error. On a busy machine, the markers of a transaction outlast the pause. */
const tooEarly = 'CONCURRENT_TRANSACTIONS';

/**
 * @param when such as "after the restart of broker-1"; null before the first step
 * @returns the names of the workers that have stalled
 */
export async function proveWork(
  { workers, clock, emit, signal }: Proof,
  when: string | null,
): Promise<string[]> {
  const stalled = new Set<string>();
  const prove = async ({ name, outcomes, keepPace }: Worker): Promise<void> => {
    using _ = keepPace('hurried');
    const first = outcomes.length;
    for (let rounds = 1; rounds <= neededRounds && !stalled.has(name); rounds++) {
      const [fromNs, from] = [clock.now(), outcomes.length];
      const hasSucceeded = async () => {
        const counted = outcomes.slice(first).filter((error) => error !== tooEarly);
        return counted.length >= rounds && counted.slice(-rounds).every((error) => error === null);
      };
      if ((await waitUntil(hasSucceeded, { atMostMs, signal })) || stalled.has(name)) continue;
      stalled.add(name);
      const errors = outcomes.slice(from).filter((error) => error !== null);
      const error = errors.at(-1) ?? 'no response';
      emit({ kind: 'work-stalled', work: name, when, failures: errors.length, error, fromNs });
    }
  };
  await allSettledOrThrow(workers.map(prove));
  return [...stalled];
}

/** Gives each broker its roles back, and moves replicas, before it proves the work. */
export async function exercise(proof: Proof, when: string | null): Promise<string[]> {
  const { office, clock, emit, signal } = proof;
  const fromNs = clock.now();
  try {
    // A restart leaves its broker without any role. Then no new coordinator would ever meet an old leader.
    await restoreLeaders(office.admin, [pastTopics.work, '__transaction_state']).catch(() => {});
    await operations['move-replicas'](office);
    const haveArrived = async () =>
      (await listMovedPartitions(office.admin, { isMoving: true })).length === 0;
    if (!(await waitUntil(haveArrived, { atMostMs, pollMs: 100, signal })))
      throw new EnvironmentError('the new replicas did not join the ISR');
  } catch (error) {
    if (!(error instanceof EnvironmentError)) throw error;
    emit({ kind: 'work-stalled', work: 'reassignments', when, failures: 1, error: error.message, fromNs });
  }
  return await proveWork(proof, when);
}
