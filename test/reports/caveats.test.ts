import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Run } from '../../src/judge/formats/run-json.ts';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { answerNight } from '../../src/reports/objectives/answer.ts';
import { reference } from '../findings/stored-runs.ts';

/** The notes of a green night, after a change to its runs. */
function listNotes(change: (runs: Run[]) => void = () => {}): string {
  const night = readResults(join(reference, 'teams/shop/green'));
  change(night.results.map(({ run }) => run!));
  return answerNight(night)!.notes.join('\n');
}

test('a night names only the limits that apply to it', () => {
  expect(listNotes()).toContain('Not checked: overload and catch-up times. Add --load.');
  expect(listNotes()).not.toMatch(/crash of a consumer|down for minutes|dead-letter/);
});

test('valid inputs in the dead-letter topic are not passed over in silence', () => {
  expect(listNotes(([run]) => Object.assign(run!.service!, { deadLettered: 7 }))).toMatch(
    '7 valid inputs went to the dead-letter topic. To limit that, add service.deadLettered to "limits".',
  );
});

test('without a service, no consumer has crashed', () => {
  const notes = listNotes((runs) => {
    for (const run of runs) run.service = null;
  });
  expect(notes).toContain('Not checked: the crash of a consumer');
});

test('asks for kafka-is-away until the night has it', () => {
  const addApi = (run: Run): unknown => Object.assign(run.service!, { requests: {} });
  expect(listNotes(([run]) => addApi(run!))).toContain('Run kafka-is-away.');
  const complete = listNotes(([first, second]) => {
    addApi(first!);
    second!.experiment = 'kafka-is-away';
  });
  expect(complete).not.toContain('Run kafka-is-away.');
});

test.each([
  [40_000, {}, true],
  [20_000, {}, false],
  [40_000, { 'service.resumedMs': 60_000 }, false],
])(
  'a service that resumes %i ms after Kafka, with the limits %j, gets a note: %s',
  (resumedMs, limits, hasNote) => {
    const notes = listNotes(([run]) => {
      Object.assign(run!.service!, { resumedMs });
      Object.assign(run!.objectives!, { forcesOutage: true, maxOutageMs: 30_000, limits });
    });
    expect(notes.includes('add service.resumedMs to "limits"')).toBe(hasNote);
  },
);
