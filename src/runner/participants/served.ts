/** Whether an application is served: each of its processes has had a successful operation a moment ago. */
import type { Entry } from '../../model/history/entry.ts';
import type { Scene } from '../loop/scene.ts';

/** Longer than any interval of applications. */
const noticeableNs = 2e9;

/**
 * A write counts from the time for which it was scheduled. A call counts from its end, because the user's
 * application may be slow.
 */
export function trackServed({ clock, record }: Scene, kind: 'produce' | 'call') {
  const lastServedNs = new Map<string, number>();
  return {
    /** Use it in place of the scene's `record`. */
    record(entry: Entry) {
      if (entry.type === 'operation' && entry.kind === kind && entry.outcome === 'ok')
        lastServedNs.set(entry.process, kind === 'call' ? clock.now() : entry.scheduledNs);
      record(entry);
    },
    /** Ignores processes that were never served: waiting for them would not help. */
    isServed: () => lastServedNs.values().every((lastNs) => clock.now() - lastNs < noticeableNs),
    wasEverServed: () => lastServedNs.size > 0,
  };
}
