/**
 * Kubernetes restarts a container at once after its first exit, and then after 10 s, 20 s, 40 s and so on. It
 * starts again from the beginning when the container has run for ten minutes.
 */
import type { ContainerStatus } from './pod.ts';

const resetAfterMs = 600_000;
/** After this many restarts in a row, the next one takes 160 s, which is longer than a fault may heal. */
const maxRestarts = 5;

/** By the UID of a pod: the restarts that no longer count. Kubernetes shows only their total. */
const expiredRestarts = new Map<string, number>();

/** @returns why the container would stay down for minutes if it ended now; undefined if it would not */
export function explainBackOff(uid: string, status: ContainerStatus | undefined): string | undefined {
  const { restartCount = 0, state, lastState } = status ?? {};
  if (state?.running === undefined) return undefined;
  const leftMs = Date.parse(state.running.startedAt) + resetAfterMs - Date.now();
  const last = lastState?.terminated;
  if (leftMs < 0) expiredRestarts.set(uid, restartCount);
  else if (last && Date.parse(last.finishedAt) - Date.parse(last.startedAt) > resetAfterMs)
    expiredRestarts.set(uid, restartCount - 1);
  if (restartCount - (expiredRestarts.get(uid) ?? 0) < maxRestarts) return undefined;
  return `its container has restarted ${restartCount} times, so Kubernetes may delay the next restart for minutes (CrashLoopBackOff); try again in ${Math.ceil(leftMs / 60_000)} min`;
}
