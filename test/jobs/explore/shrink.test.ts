import { expect, test } from 'vitest';
import { shrink } from '../../../src/jobs/explore/shrink.ts';
import { createRandom } from '../../../src/runner/random.ts';

/** @param guilty the items that only together break something */
async function shrinkTo(guilty: readonly number[], of: number) {
  let asked = 0;
  const items = Array.from({ length: of }, (_, index) => index);
  const left = await shrink(items, async (some) => {
    asked++;
    return guilty.every((each) => some.includes(each));
  });
  return { left, asked };
}

test('finds exactly the guilty items, wherever they are', async () => {
  const random = createRandom(1);
  for (let round = 0; round < 200; round++) {
    const of = random.between(1, 8);
    const guilty = random
      .shuffle(Array.from({ length: of }, (_, index) => index))
      .slice(0, random.between(1, of))
      .sort((a, b) => a - b);
    expect((await shrinkTo(guilty, of)).left).toEqual(guilty);
  }
});

test('needs few runs for two of six faults', async () => {
  for (const guilty of [
    [0, 1],
    [1, 4],
    [4, 5],
  ])
    expect((await shrinkTo(guilty, 6)).asked).toBeLessThan(12);
});
