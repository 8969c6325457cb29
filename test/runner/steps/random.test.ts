import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { defaultSizes, modes } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import type { CheckedUse } from '../../../src/runner/fault-use.ts';
import { expandMethod, type Step, type StepInput, stepSchema } from '../../../src/runner/method.ts';
import { createRandom } from '../../../src/runner/random.ts';
import { defaultChoices } from '../../../src/runner/steps/random.ts';
import { resolve } from '../../../src/runner/targets/resolve.ts';

/** Adds the defaults. */
const complete = (step: unknown): Step => stepSchema.parse(step as StepInput);
const isInject = (step: Step | undefined) => step?.do === 'inject';

const seeds = fc.integer();
const random = fc.record({
  do: fc.constant('random' as const),
  rounds: fc.integer({ min: 1, max: 20 }),
  atOnce: fc.integer({ min: 1, max: 4 }),
  waitMs: fc.tuple(fc.nat(50), fc.nat(50)).map(([a, b]) => ({ atLeast: 1 + a, atMost: 1 + a + b })),
  choices: fc.option(
    fc.shuffledSubarray([...defaultChoices], { minLength: 1 }) as fc.Arbitrary<[CheckedUse, ...CheckedUse[]]>,
    { nil: undefined },
  ),
});

describe('random', () => {
  test('gives the same faults for the same seed, and others for another seed', async () => {
    await fc.assert(
      fc.property(seeds, random, (seed, step) => {
        expect(expandMethod([step], seed)).toEqual(expandMethod([step], seed));
      }),
    );
    const usual = complete({ do: 'random' });
    const schedules = Array.from({ length: 100 }, (_, seed) => JSON.stringify(expandMethod([usual], seed)));
    expect(new Set(schedules).size).toBeGreaterThan(95);
  });

  test('gives other faults in a second step', () => {
    const step = complete({ do: 'random', rounds: 10 });
    const [first, both] = [expandMethod([step], 7), expandMethod([step, step], 7)];
    expect(both.slice(0, first.length)).toEqual(first);
    expect(both.slice(first.length)).not.toEqual(first);
  });

  test('limits the number of active faults, and heals all of them', async () => {
    await fc.assert(
      fc.property(seeds, random, (seed, step) => {
        const written = expandMethod([step], seed);
        expect(written.filter(isInject)).toHaveLength(step.rounds);
        expect(written.at(-1)).toEqual({ do: 'heal' });
        let active = 0;
        for (const [index, each] of written.entries()) {
          active = each.do === 'heal' ? 0 : active + (isInject(each) ? 1 : 0);
          expect(active).toBeLessThanOrEqual(step.atOnce);
          if (isInject(each)) expect(written[index + 1]).toMatchObject({ do: 'wait' });
        }
      }),
    );
  });

  test('uses only the given choices and waiting times', async () => {
    await fc.assert(
      fc.property(seeds, random, (seed, step) => {
        const choices = step.choices ?? defaultChoices;
        for (const each of expandMethod([step], seed)) {
          if (each.do === 'inject') {
            const { do: _, optional, ...chosen } = each;
            expect(optional).toBe(true);
            expect(choices).toContainEqual(chosen);
          } else if (each.do === 'wait') {
            expect(each.durationMs).toBeGreaterThanOrEqual(step.waitMs.atLeast);
            expect(each.durationMs).toBeLessThanOrEqual(step.waitMs.atMost);
          } else expect(each.do).toBe('heal');
        }
      }),
    );
  });

  test('overlaps faults, and uses every choice', () => {
    const written = expandMethod([complete({ do: 'random', rounds: 2_000 })], 42).filter(
      (step) => step.do !== 'wait',
    );
    expect(written.some((each, index) => isInject(each) && isInject(written[index + 1]))).toBe(true);
    const chosen = new Set(written.filter(isInject).map((step) => JSON.stringify(step)));
    expect(chosen.size).toBe(defaultChoices.length);
  });

  test.each(modes)('finds a target in mode %s without asking the cluster', async (mode) => {
    const topology = createTopology(mode, defaultSizes);
    const nobody = () => Promise.reject(new Error('the cluster cannot be asked'));
    const view = {
      partition: nobody,
      activeController: nobody,
      coordinator: nobody,
      zookeeperLeader: nobody,
      coordinatorOf: nobody,
      serviceCoordinator: nobody,
      isMember: () => true,
    };
    const damaged = { nodes: new Set<string>(), links: new Set<string>() };
    for (const each of defaultChoices) {
      const targetContext = { topology, view, random: createRandom(1), damaged, careful: true };
      const { nodes, links } = await resolve(each, targetContext);
      expect(nodes.length + links.length).toBeGreaterThan(0);
    }
  });

  test('has default choices with all their parameters', () => {
    for (const each of defaultChoices) {
      expect((complete({ do: 'inject', ...each }) as CheckedUse).with).toEqual(each.with);
    }
  });
});
