import { expect, test } from 'vitest';
import { formatRows } from '../../../src/base/document/terminal.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { detailRun } from '../../../src/reports/run/details.ts';
import { findMilestones } from '../../../src/reports/run/milestones.ts';
import { literalRun } from '../../judge/literal-results.ts';

const base = literalRun();

test('after a controlled shutdown, the steps count from its start, as the outage does', () => {
  const run = literalRun(
    {
      phases: [{ name: 'fault', atMs: 10_000 }],
      faults: [{ ...base.faults[0]!, kind: 'stop', injectedAtMs: 16_000 }],
      recovery: { ...base.recovery, electedMs: 0, firstAckMs: 30_400, steadyMs: 30_500, fullIsrMs: 31_000 },
    },
    36_400,
  );
  expect(findMilestones(run)).toMatchObject({ firstAckMs: 36_400, steadyMs: 36_500, fullIsrMs: 37_000 });
  // The election was at some time during the shutdown.
  expect(findMilestones(run)).not.toHaveProperty('electedMs');
});

test('partitions are writable after the longest outage, not after a short one before it', () => {
  const toWindow = (fromMs: number, toMs: number) => ({
    ...base.produce.partitions[0]!.windows[0]!,
    ...{ fromMs, toMs, atMostMs: toMs - fromMs },
  });
  const windows = [toWindow(10_900, 11_300), toWindow(12_000, 25_200)];
  const produce: Run['produce'] = {
    ...base.produce,
    longestMs: 13_200,
    partitions: [{ ...base.produce.partitions[0]!, windows, longestMs: 13_200 }],
  };
  const recovery = { ...base.recovery, firstAckMs: 1_300, steadyMs: 1_400 };
  const milestones = findMilestones(literalRun({ produce, recovery }));
  expect(milestones.firstAckMs).toBe(15_200);
  expect(milestones).not.toHaveProperty('steadyMs');
});

test('a run has only one number of acknowledged records', () => {
  const run = literalRun({ produce: { ...base.produce, ok: 491 } });
  expect(formatRows(detailRun(run)).match(/[\d,]+ acknowledged/g)).toEqual(['4,812 acknowledged']);
});

test('a short outage long after the fault does not make the partitions writable late', () => {
  const { produce } = literalRun({}, 350);
  Object.assign(produce.partitions[0]!.windows[0]!, { fromMs: 37_000, toMs: 37_350 });
  expect(findMilestones(literalRun({ produce }))).not.toHaveProperty('firstAckMs');
});
