import { distance as editDistance } from 'fastest-levenshtein';
import { joinWithOr } from './words.ts';

const maxSuggestions = 3;

/**
 * "did you mean kill-leader, kill-controller or stop-leader?", the closest first; empty if no name is
 * similar.
 */
export function suggestNames(
  name: string,
  known: readonly string[],
  maxDistance = Math.max(2, Math.ceil(name.length / 2)),
): string {
  const closest = known
    .map((each) => ({ each, distance: each.includes(name) ? 1 : editDistance(name, each) }))
    .filter(({ distance }) => distance <= maxDistance)
    .sort((a, b) => a.distance - b.distance || a.each.length - b.each.length)
    .map(({ each }) => each);
  return formatSuggestions(closest);
}

/** Asks about the first few names, each once; empty if there are none. */
export function formatSuggestions(names: readonly string[]): string {
  const first = [...new Set(names)].slice(0, maxSuggestions);
  return first.length === 0 ? '' : `did you mean ${joinWithOr(first)}?`;
}
