/**
 * Watches what every run depends on and no fault touches: the helpers of the cluster, and the disk of the
 * results. When one of them fails, what the run measures is no longer Kafka's doing.
 */
import { statfs } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../base/errors.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';

/** With less space than this, the files of the run are soon incomplete. */
const leastFreeBytes = 1024 * 1024;
const diskPollMs = 1_000;

/** @returns a signal that aborts with an EnvironmentError that says what failed, and when */
export async function observeHelpers(
  { helpers, relay }: Pick<Cluster, 'helpers' | 'relay'>,
  folder: string,
): Promise<Disposable & { failed: AbortSignal }> {
  const beganMs = performance.now();
  const failure = new AbortController();
  const end = new AbortController();
  const fail: Fail = (what, cause) => {
    if (end.signal.aborted || failure.signal.aborted) return;
    const afterS = ((performance.now() - beganMs) / 1000).toFixed(1);
    const message = `${what} ${afterS} s after the run began; the run cannot continue`;
    failure.abort(new EnvironmentError(message, { cause }));
  };
  const watching = await helpers?.watch(fail);
  const watchingRelay = relay?.watch({ fail });
  // Where the free space cannot be read, writing fails soon enough.
  observeDisk(folder, fail, end.signal).catch(() => {});

  return {
    failed: failure.signal,
    [Symbol.dispose]() {
      end.abort();
      watching?.[Symbol.dispose]();
      watchingRelay?.[Symbol.dispose]();
    },
  };
}

/** @param what the beginning of a sentence that goes on with the time */
type Fail = (what: string, cause?: Error) => void;

async function observeDisk(folder: string, fail: Fail, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    const { bavail, bsize } = await statfs(folder);
    if (bavail * bsize < leastFreeBytes) {
      const cause = Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
      return fail(`no space left on device (${folder})`, cause);
    }
    await sleep(diskPollMs, undefined, { signal, ref: false }).catch(() => {});
  }
}
