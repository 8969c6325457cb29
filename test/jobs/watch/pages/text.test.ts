import { expect, test } from 'vitest';
import { renderTerminal } from '../../../../src/base/document/terminal.ts';
import { describeDifferences, describeYourTopics } from '../../../../src/jobs/watch/pages/summary.ts';
import { showTimeline } from '../../../../src/jobs/watch/pages/timeline.ts';
import { literalRun } from '../../../judge/literal-results.ts';

test('a long list of events keeps a late mark of the user, in its place', () => {
  const restarts = Array.from({ length: 20 }, (_, i) => ({
    atMs: i * 1_000,
    what: i % 2 === 0 ? 'left' : 'joined',
    broker: 1,
  }));
  const happenings = [...restarts, { atMs: 600_000, what: 'mark', text: 'node drained' }];
  const lines = renderTerminal(
    showTimeline({ ...literalRun(), change: { beganAtMs: 0, happenings } } as never, 'terminal'),
  ).split('\n');
  expect(lines).toHaveLength(14);
  expect(lines[1]).toContain('broker-1 left the cluster');
  expect(lines.at(-2)).toContain('mark: node drained');
});

test('the same change on several brokers is one difference', () => {
  const changed = [2, 2, 3].map(
    (value, id) => `the configuration of broker ${id}: num.io.threads is ${value}`,
  );
  const rows = describeDifferences(
    { inventory: { compared: '' } } as never,
    { changed, incidental: [] } as never,
  );
  expect(rows.slice(1).map(([, text]) => text)).toEqual([
    'the configuration of 2 brokers: num.io.threads is 2',
    'the configuration of broker 2: num.io.threads is 3',
  ]);
});

test('"no outage" does not stand below a No-go for writes that stopped', () => {
  const describe = (...findings: object[]) =>
    describeYourTopics({
      otherTopics: { affected: [], groups: [], partitions: 7 },
      change: { resolutionMs: 100, brokenBefore: [], findings },
    } as never)[0]![1];
  expect(describe()).toBe('no outage seen on 7 partitions');
  expect(describe({ statement: 'writes-resume', state: 'broken' })).toMatch(/^writes stopped/);
});

test('a finding shows the lag of its idle group, and replaces the remark on its partition', () => {
  const describe = (...findings: object[]) =>
    describeYourTopics({
      otherTopics: {
        affected: [],
        groups: [{ group: 'billing', lagBefore: 0, longestLag: 9, lastLag: 9 }],
        partitions: 7,
      },
      change: { resolutionMs: 100, brokenBefore: ['audit-0'], findings },
    } as never)
      .join()
      .match(/billing|audit-0/g);
  expect(describe()).toEqual(['audit-0']);
  expect(describe({ state: 'broken', group: 'billing' }, { partitions: ['audit-0'] })).toEqual(['billing']);
});

test('says how rarely a large cluster was polled', () => {
  const describe = (resolutionMs: number) =>
    describeYourTopics({
      otherTopics: { affected: [], groups: [], partitions: 50_000 },
      change: { resolutionMs, brokenBefore: [], findings: [] },
    } as never).join();
  expect(describe(5_000)).toContain('polled every 5');
  expect(describe(200)).not.toContain('polled');
});
