import { expect, test } from 'vitest';
import { renderMarkdown } from '../../../src/reports/upgrade/render.ts';
import { chooseAttempt, evaluateRehearsal } from '../../../src/results/upgrade/rehearsal.ts';
import { availability, literalUpgrade, request, window } from './literal-upgrade.ts';

const success = evaluateRehearsal(request, literalUpgrade());
const produce = availability([], [window(55_000, 10_001, 9_600)]);
const failure = evaluateRehearsal(request, literalUpgrade({ produce }));
const withoutRun = evaluateRehearsal(request, undefined, undefined, 'broker-2 did not start');

test('chooses a failed attempt, even if a later one succeeded', () => {
  expect([success.verdict, failure.verdict]).toEqual(['go', 'no-go']);
  const chosen = chooseAttempt([failure, success]);
  expect(chosen).toMatchObject({
    verdict: 'no-go',
    reasons: failure.reasons,
    otherAttempts: [{ verdict: 'go' }],
  });
  expect(renderMarkdown(chosen)).toContain(
    'The verdict of another attempt was Go: no acknowledged record lost;',
  );
});

test('otherwise chooses the last attempt with a run', () => {
  expect(chooseAttempt([withoutRun, success])).toMatchObject({
    verdict: 'go',
    otherAttempts: [{ verdict: 'inconclusive' }],
  });
  expect(chooseAttempt([success, withoutRun])).toMatchObject({ verdict: 'go' });
  expect(chooseAttempt([withoutRun, withoutRun])).toMatchObject({ verdict: 'inconclusive', report: null });
  expect(chooseAttempt([success]).otherAttempts).toEqual([]);
});
