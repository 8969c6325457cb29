/** An ordinary service gets only true causes, and meets its objective after one round of the remedies. */
import { expect, test } from 'vitest';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import type { Result } from '../../../src/judge/formats/suite-json.ts';
import { type Answer, expected } from './expected.ts';
import { runProject } from './run-project.ts';
import { withRemedies } from './selection.ts';

const outcomes = { green: ['passed'], red: ['failed'], borderline: ['passed', 'failed'] };

function checkAnswer({ experiment, outcome, run }: Result, { colour, causes, why }: Answer): void {
  const named = run?.service?.causes.map(({ kind }) => kind) ?? [];
  const about = `${experiment} stalled for ${run?.service?.silenceMs} ms. Expected: ${why}`;
  expect.soft(outcomes[colour], about).toContain(outcome);
  for (const kind of named) expect.soft(causes, about).toContain(kind);
  if (outcome === 'failed') expect.soft(named, about).not.toEqual([]);
}

function checkIntact({ experiment, run }: Result): void {
  const { lost, growth } = run?.service ?? {};
  const grown = Object.entries(growth ?? {}).filter(([, rise]) => rise !== 0);
  expect.soft({ lost, grown }, experiment).toEqual({ lost: 0, grown: [] });
}

test.for(withRemedies)('%s gets true causes, and remedies that work', async ([library, experiments]) => {
  const before = await runProject(library, { library, experiments });
  for (const name of experiments) {
    const result = before.results.find(({ experiment }) => experiment === name)!;
    checkAnswer(result, expected[library][name]);
    checkIntact(result);
  }

  const failed = before.results.flatMap(({ experiment, outcome }) =>
    outcome === 'failed' ? experiment : [],
  );
  if (failed.length === 0) return;
  const { changes, causes } = diagnose(before);
  expect(changes).not.toEqual([]);
  const after = await runProject(`${library}/remedied`, { library, experiments: failed, changes });
  // Without idempotence, a producer keeps its request timeout, so it can still wait long for a silent broker.
  const isWithheld = causes.some(({ remarks }) => remarks.some(({ kind }) => kind === 'withheld'));
  for (const result of after.results) {
    if (!isWithheld || result.experiment !== 'broker-hangs')
      expect.soft(result.outcome, `${result.experiment} with the remedies`).toBe('passed');
    checkIntact(result);
  }
});
