import { expect, it } from 'vitest';
import { measureAvailability } from '../../../../src/model/history/measures/availability.ts';
import { ignoreTopicQueries } from '../../../../src/model/history/measures/workload.ts';
import { administer } from '../checkers/literals.ts';
import { fold } from '../literals.ts';

it('topic queries do not count as admin availability', () => {
  // Each round creates a topic, queries it and deletes it. From 1000 to 4000 ms only queries succeed.
  const rounds = Array.from({ length: 60 }, (_, round) => {
    const atMs = 100 * round;
    const outcome = atMs >= 1_000 && atMs < 4_000 ? 'fail' : 'ok';
    return [outcome, 'ok', outcome].map((each, step) =>
      administer(atMs + step, { value: `admin/${3 * round + step}`, outcome: each as 'ok' | 'fail' }),
    );
  });
  const measured = (filter: typeof ignoreTopicQueries) =>
    fold(
      rounds.flat(),
      filter(measureAvailability({ kind: 'administer', intervalMs: 100, partitions: [0] })),
    );
  expect(measured((all) => all)).toMatchObject({ longestMs: 0, ok: 120, fail: 60 });
  expect(measured(ignoreTopicQueries)).toMatchObject({ ok: 60, fail: 60 });
  expect(measured(ignoreTopicQueries).longestMs).toBeGreaterThan(3_000);
});
