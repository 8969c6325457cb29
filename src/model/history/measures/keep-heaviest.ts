/** Keeps the `limit` items with the highest weight in their order; without weights the first ones. */
export function keepHeaviest<T>(
  items: readonly T[],
  limit: number,
  getWeight: (item: T) => number = () => 0,
): T[] {
  if (items.length <= limit) return [...items];
  const kept = new Set(items.toSorted((a, b) => getWeight(b) - getWeight(a)).slice(0, limit));
  return items.filter((item) => kept.has(item));
}
