import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { UsageError } from '../../src/base/errors.ts';
import type { UpgradeRequest } from '../../src/jobs/upgrade/model/upgrade-json.ts';
import { compareBeforeAfter } from '../../src/jobs/upgrade/pages/before-after.ts';
import { compareFolders } from '../../src/judge/analysis/compare/compare.ts';
import { getGateOutcome } from '../../src/judge/analysis/gate/gate.ts';
import type { Results } from '../../src/judge/formats/suite-json.ts';
import { makeDecision } from '../../src/judge/verdicts/decide-run.ts';
import { literalUpgrade } from '../jobs/upgrade/checks/literal-upgrade.ts';
import { folder, fourSeconds, nineSeconds, repeats } from '../judge/analysis/compare/literal-runs.ts';
import { writeResults } from '../judge/analysis/tradeoff/literal-sweep.ts';

let place: string;
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'kafka-chaos-before-after-'));
});
afterEach(() => rmSync(place, { recursive: true }));

function written(results: Results): string {
  const path = mkdtempSync(join(place, 'results-'));
  writeResults(path, results);
  return path;
}

const upgrade: UpgradeRequest = { from: '3.9.2', to: '4.3.1', mode: 'kraft', maxOutageMs: 10_000 };
const migration: UpgradeRequest = { from: '3.9.2', to: '3.9.2', mode: 'zk-to-kraft', maxOutageMs: 10_000 };

test('shows a longer outage with both medians and the interval of the difference', () => {
  const [before, after] = [fourSeconds, nineSeconds].map((outages) => written(folder(repeats(outages))));
  const { news, counts } = compareBeforeAfter(before!, after!, upgrade);
  expect(news[0]).toEqual([
    ...['kill-leader kraft', 'writes unavailable', '3.5 s', '8.4 s'],
    '+5.0 s (+4.9 to +5.0 s)',
    'worse',
  ]);
  expect(counts).toMatch(/^\d+ worse, /);
});

test('says how many runs are needed if there are too few', () => {
  const { news, remarks } = compareBeforeAfter(
    written(folder(repeats([4_000]))),
    written(folder(repeats([8_000]))),
    upgrade,
  );
  expect(news).toEqual([]);
  expect(remarks.join(' ')).toMatch(/need at least \d+ runs on each side/);
});

test('reports a new failure of an expectation, whatever the numbers are', () => {
  const failed = { name: 'the outage is felt', bound: '≥ 1000', measured: 0, outcome: 'failed' } as const;
  const after = repeats(fourSeconds.slice(0, 4), { outcome: 'failed' }, { expectations: [failed] });
  const { alarms } = compareBeforeAfter(
    written(folder(repeats(fourSeconds.slice(0, 4)))),
    written(folder(after)),
    upgrade,
  );
  expect(alarms).toEqual([expect.stringContaining('"the outage is felt" failed in 4 of 4 runs')]);
});

test('compares only ZooKeeper before and KRaft after a migration', () => {
  const both = (zk: readonly number[], kraft: readonly number[]) =>
    folder([
      ...repeats(zk, { mode: 'zk' }),
      ...repeats(kraft).map((each) => ({ ...each, index: each.index + 100 })),
    ]);
  const sides = [both(nineSeconds, fourSeconds), both(nineSeconds, fourSeconds)].map(written);
  expect(compareBeforeAfter(sides[0]!, sides[1]!, migration).news[0]).toMatchObject({ 5: 'better' });
  const ofZk = written(folder(repeats(nineSeconds, { mode: 'zk' })));
  expect(() => compareBeforeAfter(ofZk, ofZk, migration)).toThrow(/has no results in kraft mode/);
});

test('compares different modes only for a migration', () => {
  const before = written(folder(repeats(nineSeconds, { mode: 'zk' })));
  const after = written(folder(repeats(fourSeconds)));
  expect(compareBeforeAfter(before, after, migration).news[0]).toMatchObject({
    0: 'kill-leader zk-to-kraft',
    5: 'better',
  });
  expect(() => compareBeforeAfter(before, after, upgrade)).toThrow(UsageError);
  expect(() => compareBeforeAfter(before, after, upgrade)).toThrow(/no experiment in common/);
});

test.each([
  [[6_000, 6_100], [17_400, 17_300], 'no-go'],
  [fourSeconds, nineSeconds, 'no-go'],
  [nineSeconds, fourSeconds, 'go'],
])('the verdict on %j before and %j after is that of the gate', (was, is, verdict) => {
  const [before, after] = [folder(repeats(was)), folder(repeats(is))];
  const beforeAfter = compareBeforeAfter(written(before), written(after), upgrade);
  expect(makeDecision({ ...literalUpgrade(), upgrade: { ...upgrade, beforeAfter } }).verdict).toBe(verdict);
  expect(getGateOutcome(compareFolders(before, after))).toBe(verdict === 'go' ? 'passed' : 'failed');
});
