import { expect, test } from 'vitest';
import { checkService } from '../../../src/features/service/measure/index.ts';
import { trackService } from '../../../src/features/service/timeline.ts';
import type { Entry } from '../../../src/model/history/entry.ts';
import { event, fold, inTime, phase } from '../../model/history/literals.ts';
import { serviceEntries } from '../../reports/html/own-scenes.ts';

const track = (entries: Entry[]) => fold(inTime(entries), trackService());
const kindOf = (entry: Entry) => entry.kind;
const endingWith = (state: 'stuck' | 'caught-up', problems: string[] | null, entries = serviceEntries) => [
  ...entries.filter((entry) => kindOf(entry) !== 'pipeline-ended'),
  event(37_000, { kind: 'pipeline-ended', state, absent: [], problems }),
];

test('says when lost and duplicated inputs were sent, and when the output paused', () => {
  expect(track(serviceEntries)).toEqual({
    fromMs: 6_000,
    toMs: 35_920,
    pauses: [{ fromMs: 11_920, toMs: 16_020 }],
    missing: [{ fromMs: 12_000, toMs: 15_900, count: 40 }],
    malformed: [],
    picture: expect.any(Object),
    duplicated: [
      { fromMs: 10_000, toMs: 10_400, count: 5 },
      { fromMs: 25_000, toMs: 25_000, count: 1 },
    ],
  });
  expect(fold(inTime(serviceEntries), checkService())).toMatchObject({
    lost: 40,
    duplicated: 6,
    silenceMs: 4_100,
  });
});

test('the pause of a stuck service lasts until the end', () => {
  const stopped = serviceEntries.filter(
    (entry) => !(entry.type === 'event' && entry.kind === 'output' && entry.timeNs > 12e9),
  );
  expect(track(endingWith('stuck', null, stopped))!.pauses).toEqual([{ fromMs: 11_920, toMs: 35_905 }]);
});

test("marks no input if the user's function judges the output", () => {
  expect(track(endingWith('caught-up', []))).toMatchObject({
    pauses: [{ fromMs: 11_920, toMs: 16_020 }],
    missing: [],
    duplicated: [],
  });
});

test('joins marks that are too many to draw, and keeps their total', () => {
  const inputs = Array.from({ length: 500 }, (_, number) =>
    event(number * 1_500, {
      kind: 'input',
      number,
      role: 'judged',
      source: 'in-0',
      key: 1,
      sentNs: number * 1.5e9,
      outcome: 'ok',
    }),
  );
  const began = serviceEntries.filter(({ kind }) => kind === 'pipeline-began');
  expect(track([...began, ...inputs])!.missing).toEqual([{ fromMs: 0, toMs: 748_500, count: 500 }]);
});

test('is null without a service', () => expect(track([phase(0, 'steady')])).toBeNull());
