import { expect, test } from 'vitest';
import type { Event } from '../../src/model/history/entry.ts';
import { trackOutlook } from '../../src/session/outlook.ts';

const minuteMs = 60_000;
const action = (what: string) => ({ type: 'event', kind: 'action', what }) as Event;

/** Three steps that end after 2, 4 and 6 of 8 minutes. */
function start() {
  const clock = { minutes: 0 };
  const estimate = { stepEndsMs: [2, 4, 6].map((each) => each * minuteMs), totalMs: 8 * minuteMs };
  return { clock, outlook: trackOutlook(estimate, () => clock.minutes * minuteMs) };
}

test.for([
  [2, 'about 6 min left'],
  [5, 'about 12 min left'],
] as const)('a first step of %i minutes leaves %s', ([minutes, left]) => {
  const { clock, outlook } = start();
  expect(outlook.describe()).toBe('step 1 of 3, about 8 min left');
  clock.minutes = minutes;
  expect(outlook.notice(action('roll'), 'done')).toBe(`step 1 of 3: done; ${left}`);
  expect(outlook.describe()).toBe(`step 2 of 3, ${left}`);
});

test('a step that hangs does not use up the time of later steps', () => {
  const { clock, outlook } = start();
  clock.minutes = 30;
  expect(outlook.describe()).toBe('step 1 of 3, about 6 min left');
});

test('a repeated step keeps its number', () => {
  const { outlook } = start();
  const lines = ['roll', 'undo', 'roll'].map((what) => outlook.notice(action(what), what).split(';')[0]);
  expect(lines).toEqual(['step 1 of 3: roll', 'undo', 'step 1 of 3: roll']);
});

test('the rollback after a failed step is not counted', () => {
  const { outlook } = start();
  outlook.notice({ type: 'event', timeNs: 0, kind: 'trouble', what: 'stuck', ofMethod: true }, 'stuck');
  expect([outlook.notice(action('revert'), 'revert'), outlook.describe()]).toEqual(['revert', '']);
});
