import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { type Axis, grid, gridSize, readAxes, sample } from '../../../src/jobs/sweep/grid.ts';

describe('readAxes', () => {
  test('reads settings with their values', () => {
    expect(readAxes(['broker:a=1,2', 'zookeeper:tickTime=500'])).toEqual([
      { setting: 'broker:a', values: ['1', '2'] },
      { setting: 'zookeeper:tickTime', values: ['500'] },
    ]);
  });

  test('accepts values with an equals sign', () => {
    expect(readAxes(['broker:a=x=1,x=2'])).toEqual([{ setting: 'broker:a', values: ['x=1', 'x=2'] }]);
  });

  test.each([
    [['broker:a='], /a value is empty/],
    [['broker:a=1,,2'], /a value is empty/],
    [['broker:a=1,2,1'], /the value 1 is given twice/],
    [['broker:a=1', 'broker:a=2'], /broker:a is given twice/],
    [['a=1'], /not of the form role:key=value/],
    [['cook:a=1'], /roles are broker, /],
  ])('refuses %j', (sets, sentence) => {
    expect(() => readAxes(sets)).toThrow(UsageError);
    expect(() => readAxes(sets)).toThrow(sentence);
  });
});

test('grid lists every combination', () => {
  const axes = readAxes(['broker:a=1,2', 'controller:b=x,y']);
  expect(grid(axes)).toEqual([
    ['broker:a=1', 'controller:b=x'],
    ['broker:a=1', 'controller:b=y'],
    ['broker:a=2', 'controller:b=x'],
    ['broker:a=2', 'controller:b=y'],
  ]);
  expect(gridSize(axes)).toBe(4);
});

describe('sample', () => {
  const someAxes = fc.array(fc.integer({ min: 2, max: 4 }), { minLength: 2, maxLength: 4 }).map((sizes) =>
    sizes.map(
      (size, i): Axis => ({
        setting: `broker:s${i}`,
        values: Array.from({ length: size }, (_, value) => `${value}`),
      }),
    ),
  );
  const sampled = fc
    .tuple(someAxes, fc.double({ min: 0.1, max: 0.6, noNaN: true }), fc.nat())
    .map(([axes, share, seed]) => {
      const size = Math.max(1, Math.floor(gridSize(axes) * share));
      return { axes, size, seed, points: sample(axes, size, seed) };
    });

  test('returns the requested number of different points', async () => {
    await fc.assert(
      fc.property(sampled, ({ axes, size, points }) => {
        const all = new Set(grid(axes).map((point) => point.join(' ')));
        const keys = points.map((point) => point.join(' '));
        expect(new Set(keys).size).toBe(size);
        expect(keys.filter((key) => !all.has(key))).toEqual([]);
      }),
    );
  });

  test('uses the values of a setting equally often', async () => {
    await fc.assert(
      fc.property(sampled, ({ axes, points }) => {
        axes.forEach(({ setting, values }, i) => {
          const counts = values.map(
            (value) => points.filter((point) => point[i] === `${setting}=${value}`).length,
          );
          expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1);
        });
      }),
    );
  });

  test('returns the same points for the same seed', async () => {
    await fc.assert(
      fc.property(sampled, ({ axes, size, seed, points }) => {
        expect(sample(axes, size, seed)).toEqual(points);
      }),
    );
  });
});
