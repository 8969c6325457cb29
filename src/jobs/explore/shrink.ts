/**
 * Finds the fewest items that still break something: removes half of them, then smaller parts, as long as the
 * rest still breaks it.
 * @param isBroken is asked once for each selection
 */
export async function shrink<T>(
  items: readonly T[],
  isBroken: (some: readonly T[]) => Promise<boolean>,
): Promise<T[]> {
  let left = [...items];
  const intact = new Set<string>();
  for (let size = Math.ceil(left.length / 2); left.length > 1; size = Math.ceil(size / 2)) {
    let isSmaller = false;
    for (let end = left.length; end > 0; end -= size) {
      const some = left.filter((_, index) => index < end - size || index >= end);
      const key = some.map((item) => items.indexOf(item)).join();
      if (some.length === 0 || intact.has(key)) continue;
      if (await isBroken(some)) {
        left = some;
        isSmaller = true;
      } else intact.add(key);
    }
    if (size === 1 && !isSmaller) break;
  }
  return left;
}
