import type { Planned } from './plan.ts';
import { findClusterKey } from './share-clusters.ts';

interface Division {
  isAlone?: ((planned: Planned) => boolean) | undefined;
  isShared?: boolean | undefined;
}

/**
 * Divides the runs among parallel executors so that few clusters boot: an executor prefers the runs that fit
 * its cluster, and then those that fit no cluster of another executor.
 * @returns a function for each executor, which removes its next run from the queue
 */
export function divideQueue(
  queue: Planned[],
  { isAlone, isShared }: Division,
): () => () => Planned | undefined {
  const inUse: (string | undefined)[] = [];
  const keys = new Map<Planned, string | undefined>();
  const getKey = (each: Planned): string | undefined => {
    if (isShared && !keys.has(each)) keys.set(each, findClusterKey(each));
    return keys.get(each);
  };
  return () => {
    const own = inUse.push(undefined) - 1;
    return () => {
      const possible = queue.filter((each) => !isAlone?.(each));
      const next =
        possible.find((each) => inUse[own] !== undefined && getKey(each) === inUse[own]) ??
        possible.find((each) => getKey(each) === undefined || !inUse.includes(getKey(each))) ??
        possible[0];
      inUse[own] = next && getKey(next);
      if (next !== undefined) queue.splice(queue.indexOf(next), 1);
      return next;
    };
  };
}
