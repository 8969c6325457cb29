/** Help for mistyped names. */

const maxSuggestions = 3;

/**
 * "did you mean kill-leader, kill-controller or stop-leader?", the closest first; empty if no name is
 * similar.
 */
export function suggestNames(name: string, known: readonly string[]): string {
  const maxDistance = Math.max(2, Math.ceil(name.length / 2));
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
  return first.length === 0 ? '' : `did you mean ${formatter.format(first)}?`;
}

const formatter = new Intl.ListFormat('en-GB', { type: 'disjunction' });

/** The Levenshtein distance: how many letters have to be inserted, removed or replaced. */
export function editDistance(a: string, b: string): number {
  let previous = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const replaced = previous[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      row.push(Math.min(previous[j]! + 1, row[j - 1]! + 1, replaced));
    }
    previous = row;
  }
  return previous[b.length]!;
}
