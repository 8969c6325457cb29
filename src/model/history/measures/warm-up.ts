import type { Operation } from '../entry.ts';
import { type Fold, filterEntries } from './fold.ts';

/** Requests that a workload sends on a schedule. What the consumer receives follows from them. */
const scheduled = new Set<Operation['kind']>(['produce', 'fetch', 'administer', 'connect', 'call']);

/**
 * Hides the requests of the warm-up. They are not measured: every cluster is slow then, because the JVMs
 * compile their code and the consumer joins its group.
 */
export function ignoreWarmUp<T>(fold: Fold<T>): Fold<T> {
  let endNs = -Infinity;
  return filterEntries(fold, (entry) => {
    // Java applications report the start of a write too early, by their start-up time. Their schedule is
    // exact.
    if (entry.type === 'operation')
      return !scheduled.has(entry.kind) || Math.max(entry.scheduledNs, entry.invokedNs) >= endNs;
    if (entry.kind === 'phase' && entry.name === 'warm-up') endNs = Infinity;
    if (entry.kind === 'phase' && entry.name === 'steady') endNs = entry.timeNs;
    return true;
  });
}
