import { describe, expect, test } from 'vitest';
import { createCoverage } from '../../../src/jobs/explore/coverage.ts';
import { createExperiment } from '../../../src/jobs/explore/create-experiment.ts';
import { makeUpSchedule } from '../../../src/jobs/explore/make-up.ts';
import { listChoices } from '../../../src/jobs/explore/menu.ts';
import { defaultSizes, standingModes } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import { createRandom } from '../../../src/runner/random.ts';

const choices = listChoices(createTopology('kraft', defaultSizes));

/** @returns how many pairs of targets a search has seen */
function explore(schedules: number, seed: number) {
  const coverage = createCoverage();
  const made = Array.from({ length: schedules }, (_, index) => {
    const faults = makeUpSchedule(choices, createRandom(seed + index), coverage, []);
    coverage.add(faults, []);
    return faults;
  });
  return { made, seen: coverage.count(choices) };
}

describe('made-up schedules', () => {
  test.each(standingModes)('are valid experiments in mode %s', (mode) => {
    const choices = listChoices(createTopology(mode, defaultSizes));
    for (let seed = 0; seed < 50; seed++) {
      const faults = makeUpSchedule(choices, createRandom(seed), createCoverage(), []);
      expect(createExperiment('x', 'x', faults).method).toHaveLength(1);
    }
  });

  test('are the same for the same seed', () => {
    expect(explore(5, 3).made).toEqual(explore(5, 3).made);
    expect(explore(5, 3).made).not.toEqual(explore(5, 4).made);
  });

  test('cover every pair of targets sooner than chance does', () => {
    const { seen } = explore(60, 1);
    expect(seen.targets.seen / seen.targets.of).toBeGreaterThan(0.9);
  });
});

test('a search knows which pairs it has seen', () => {
  const coverage = createCoverage();
  const [first, second] = [choices[0]!, choices.at(-1)!];
  const schedule = [
    { ...first, atMs: 0, forMs: 5_000 },
    { ...second, atMs: 1_000, forMs: 5_000 },
  ];
  const before = coverage.rate(schedule);
  expect(coverage.add(schedule, ['kill, smallest ISR 1'])).toBe(true);
  expect(coverage.rate(schedule)).toBeLessThan(before);
  expect(coverage.add(schedule, ['kill, smallest ISR 1'])).toBe(false);
  expect(coverage.count(choices)).toMatchObject({ targets: { seen: 1 }, faults: { seen: 1 }, situations: 1 });
});
