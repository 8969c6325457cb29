// biome-ignore assist/source/organizeImports: its mocks have to come first
import { stageRun } from './staged-run.ts';
import { expect, test } from 'vitest';
import type { Turn } from '../../src/model/cluster/turn.ts';
import { loadExperiment } from '../../src/runner/experiment/load.ts';
import { expandMethod, type StepInput } from '../../src/runner/method.ts';
import { listPhases, planParts } from '../../src/runner/turns/plan-parts.ts';

const describeTurn = ({ phases, isDue }: Turn): string =>
  [
    isDue ? 'now:' : 'soon:',
    ...phases.map(({ demand, ms }) => (ms === Infinity ? `${demand}…` : demand)),
  ].join(' ');

test.each([
  ['not-enough-replicas', 'soon: calm idle busy calm'],
  ['add-latency', 'soon: calm'],
  // Its restart can wait, because the outage is over by then.
  ['kill-leader', 'soon: calm'],
  // It limits the time from the fault to the full ISR.
  ['one-way-partition', 'soon: calm…'],
  // Nobody knows when its later pauses will come.
  ['leader-pauses', 'soon: calm idle calm…'],
  ['brokers-restart', 'soon: calm busy… calm'],
])('%s reserves the machine as "%s"', async (name, turn) => {
  const experiment = await loadExperiment(name);
  const phases = listPhases(planParts(experiment, expandMethod(experiment.method, 1)));
  expect(describeTurn({ phases })).toBe(turn);
});

test.each<[StepInput, string[]]>([
  [{ do: 'wait', durationMs: 300 }, ['soon: calm idle calm', 'now: idle calm', 'now: calm']],
  // Nothing elects a new leader here, so the outage lasts until the healing.
  [{ do: 'await-writable', atMostMs: 2_000 }, ['soon: calm', 'now:', 'now: calm']],
])('a run asks for the machine when its need changes: %o', async (wait, expected) => {
  const stage = stageRun({ method: [{ do: 'inject', fault: 'pause', target: { leaderOf: 0 } }, wait] });
  const turns: string[] = [];
  stage.driver.takeTurn = async (turn) => void turns.push(describeTurn(turn));
  await stage.run();
  expect(turns).toEqual(['soon: busy', ...expected, 'soon:']);
});
