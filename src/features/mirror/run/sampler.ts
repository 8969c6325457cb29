import { setTimeout as sleep } from 'node:timers/promises';
import type { Emit } from '../../../model/history/clock.ts';
import type { Copy } from './copy.ts';

export interface Sampler extends AsyncDisposable {
  /** Takes a last sample. */
  finish(): Promise<void>;
}

const sampleEveryMs = 500;

/** Records the offsets of the groups in the standby cluster, from which the worst moment is computed. */
export function startSampler(copy: Copy, emit: Emit): Sampler {
  const end = new AbortController();
  const sample = async () => {
    const found = await copy.fetchOffsets();
    if (found !== undefined) emit({ kind: 'mirror-offsets', ...found });
  };
  const repeat = async () => {
    for (;;) {
      await sleep(sampleEveryMs, undefined, { signal: end.signal }).catch(() => {});
      if (end.signal.aborted) return;
      await sample();
    }
  };
  const repeating = repeat();
  const stop = async () => {
    end.abort();
    await repeating;
  };
  return { finish: () => stop().then(sample), [Symbol.asyncDispose]: stop };
}
