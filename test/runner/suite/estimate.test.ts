import { expect, test } from 'vitest';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';
import { defineEssential } from '../../../src/runner/experiment/essential.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import type { StepInput } from '../../../src/runner/method.ts';
import {
  estimateMs,
  estimateNight,
  type NightOptions,
  redWaitMs,
} from '../../../src/runner/suite/estimate.ts';
import { type Planned, plan } from '../../../src/runner/suite/plan.ts';
import '../../with-extensions.ts';

const cluster = wantCluster(['kraft'], { kafka: '3.9.2' }, {});
const wait: StepInput = { do: 'wait', durationMs: 5_000 };

/** One experiment for each step. */
function planSteps(steps: StepInput[], service = {}, repeat = 1): Planned[] {
  const workload = { service: { known: 'java-loop', ...service } } as const;
  const experiments = steps.map((step, i) =>
    checkExperiment(
      defineEssential({ name: `step-${i}`, shows: 'A step.', workload, method: [step] }),
      'here',
    ),
  );
  return plan(experiments, cluster, { repeat });
}

const getGreenMs = (runs: Planned[], options?: NightOptions): number =>
  estimateNight(runs, 1, options).greenMs;

test('a shared cluster starts once, but fresh clusters, repetitions and workers start their own', () => {
  const two = planSteps([wait, wait]);
  const oneMs = getGreenMs(planSteps([wait]));
  expect(getGreenMs(two)).toBe(oneMs + estimateMs(two[1]!, 1));
  expect(getGreenMs(two)).toBeLessThan(2 * oneMs);
  expect(getGreenMs(two, { isFresh: true })).toBe(2 * oneMs);
  expect(getGreenMs(planSteps([wait], {}, 2))).toBe(2 * oneMs);
  expect(getGreenMs(two, { parallel: 8 })).toBe(oneMs);
});

test('the time of a run that cannot share its cluster includes the boot', () => {
  const [light] = planSteps([wait]) as [Planned];
  const workload = { ...light.experiment.workload, isLight: false };
  const run = { ...light, experiment: { ...light.experiment, workload } };
  expect(estimateMs(run, 1)).toBe(getGreenMs([run]));
});

test.each([
  ['exactly-once', 2],
  ['at-least-once', 0],
])('a night with %s and one kill waits %i times for late duplicates', (guarantee, waits) => {
  const steps: StepInput[] = [wait, { do: 'inject', fault: 'kill-service' }, wait];
  const getMs = (patienceMs: number) => getGreenMs(planSteps(steps, { expect: guarantee, patienceMs }));
  expect(getMs(160_000) - getMs(120_000)).toBe(waits * 10_000);
});

test('in a red night, only the waits for clients are longer, up to their limits', () => {
  const getRedMs = (step: StepInput) => estimateNight(planSteps([step]), 1).redMs;
  const getWaitingMs = (durationMs: number) => getGreenMs(planSteps([{ do: 'wait', durationMs }]));
  expect(getRedMs(wait)).toBe(getWaitingMs(5_000));
  expect(getRedMs({ do: 'await-output', atMostMs: 30_000 })).toBe(getWaitingMs(30_000));
  expect(getRedMs({ do: 'await-clients', atMostMs: 600_000 })).toBe(getWaitingMs(redWaitMs));
  expect(getRedMs({ do: 'restart-brokers' })).toBe(getWaitingMs(3 * redWaitMs));
});
