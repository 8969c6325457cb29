import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

export type Random = ReturnType<typeof createRandom>;

/** The same seed gives the same choices if they are made in the same order. */
export function createRandom(seed: number) {
  const generator = xoroshiro128plus(seed);
  /** A whole number from `least` to `most`, both included. */
  const between = (least: number, most: number) => uniformInt(generator, least, most);
  return {
    between,
    pick: <T>(items: readonly T[]): T => items[between(0, items.length - 1)]!,
    shuffle<T>(items: readonly T[]): T[] {
      const result = [...items];
      for (let last = result.length - 1; last > 0; last--) {
        const other = between(0, last);
        [result[last], result[other]] = [result[other]!, result[last]!];
      }
      return result;
    },
  };
}
