/** Records that a client library gave up on. Kafka never acknowledged them, so they do not count as lost. */

import type { Fold } from './fold.ts';
import { isSent } from './outcomes.ts';

/** A send that has timed out can still arrive, so only those count that the final read does not find. */
export function countDroppedSends(): Fold<number> {
  const missing = new Set<string>();
  return {
    add(entry) {
      if (entry.type !== 'operation') return;
      if (entry.kind === 'read') missing.delete(entry.value);
      if (entry.kind !== 'produce' || entry.outcome === 'ok' || !isSent(entry)) return;
      // The library was still trying when the run ended.
      if (entry.error?.name !== 'UNANSWERED') missing.add(entry.value);
    },
    result: () => missing.size,
  };
}
