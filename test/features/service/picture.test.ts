import { describe, expect, test } from 'vitest';
import { drawCharts } from '../../../src/features/service/draw.ts';
import type { ServiceCharts } from '../../../src/features/service/progress/charts.ts';
import { trackService } from '../../../src/features/service/timeline.ts';
import type { OffsetLine } from '../../../src/judge/extensions/view.ts';
import { fold } from '../../model/history/literals.ts';
import { bugs, playBug } from './bug-histories.ts';

const track = (name: keyof typeof bugs, everyMs?: number): ServiceCharts =>
  fold(playBug(bugs[name], everyMs), trackService())!.picture!;
const listOffsets = ({ whole }: ServiceCharts, kind: OffsetLine['kind']): number[] =>
  whole.lines.find((line) => line.kind === kind)!.points.map(([, offset]) => offset);
const listSteps = (picture: ServiceCharts): string[] =>
  drawCharts(picture).record!.steps.map(({ atMs = 'end', text }) => `${atMs} ${text}`);

test('a correct service has no picture', () => expect(track('none')).toBeUndefined());

test('follows the first lost record, and looks closely at it', () => {
  const picture = track('early-commit');
  expect(listSteps(picture)).toEqual([
    '11000 The input was written at offset 50.',
    '11500 The service had fetched up to offset 55.',
    '11500 The service committed offset 55, which is past this input.',
    '12000 Instance 1 was killed.',
    '16900 The group rebalanced.',
    '16950 A consumer looked up the committed offset 55.',
    '17100 The output of a later input appeared.',
    'end Its output never appeared.',
  ]);
  expect(picture.detail).toMatchObject({
    offsets: [35, 70],
    affected: [{ fromOffset: 50, toOffset: 55, count: 5 }],
  });
});

test('shows the retry topic in which a record waits', () => {
  const picture = track('retry-topic');
  expect(listSteps(picture).at(-1)).toBe('end It has no output, and still waits at offset 11 of retry-0.');
  expect(picture.detail).toMatchObject({ source: 'retry-0', affected: [{ fromOffset: 11, count: 1 }] });
});

test('claims no fetch and no commit for a record that had neither', () =>
  expect(listSteps(track('stuck'))).toEqual([
    '12000 The input was written at offset 60.',
    '12100 The service sent a request that failed (Produce: NOT_LEADER_OR_FOLLOWER).',
    'end It has no output, and still waits at offset 60 of in-0.',
  ]));

describe('without an affected record, it takes the partition of the verdict', () => {
  test('for commits that no longer advance', () => {
    const picture = track('frozen-commits');
    expect([listOffsets(picture, 'committed').at(-1), listOffsets(picture, 'processed').at(-1)]).toEqual([
      60, 500,
    ]);
  });

  test('for a group that never settles', () =>
    expect(track('endless-rebalances').rebalancesMs).toHaveLength(14));

  test('for a warning, with the last records in a close-up', () =>
    expect(track('one-too-low').detail?.offsets).toEqual([485, 515]));
});

test("shows a partition although the user's check function names none", () => {
  const entries = playBug(bugs.none).map((entry) =>
    entry.kind === 'pipeline-ended' ? { ...entry, problems: ['35 instead of 33'] } : entry,
  );
  expect(fold(entries, trackService())?.picture?.whole.source).toBe('in-0');
});

test('stays small at a high rate, and still goes back to the first record', () => {
  const picture = track('rewind', 10);
  const processed = listOffsets(picture, 'processed');
  expect(processed.lastIndexOf(1)).toBeGreaterThan(processed.indexOf(600));
  for (const { points } of picture.whole.lines) expect(points.length).toBeLessThan(300);
  expect(JSON.stringify(picture).length).toBeLessThan(25_000);
});
