import { expect, test } from 'vitest';
import type { Run } from '../../src/judge/formats/run-json.ts';
import type { Result } from '../../src/judge/formats/suite-json.ts';
import { clientTables, formatClients } from '../../src/reports/clients.ts';
import { literalRun } from '../judge/literal-results.ts';

const application = (client: string) => ({ client, intervalMs: 250, acks: 'all' as const });

/** A run with two writers and a share group, which is not a writer. */
function resultOf(experiment: string, n: number, javaMs: number): Result {
  const run = literalRun({ experiment });
  const felt = (longestMs: number): Run['clients'][string] => ({
    produce: literalRun({}, longestMs).produce,
    errors: { CONNECTION_CLOSED: 2, UNANSWERED: 5 },
    latencyMs: run.latencyMs,
    longestSendMs: 1,
    recovery: { clientMs: null, firstAckMs: 1, steadyMs: 1 },
    safety: { lost: 0, dropped: 0, duplicates: 3, reordered: 0 },
  });
  const safety = { undelivered: 0, skipped: null, redelivered: 7 };
  return {
    index: n,
    experiment,
    mode: 'kraft',
    n,
    kafkaVersion: '3.9.2',
    attempt: 1,
    outcome: 'passed',
    tookMs: 1,
    folder: `${experiment}-${n}`,
    run: {
      ...run,
      workload: { ...run.workload, applications: [application('java'), application('kafkajs')] },
      clients: { java: felt(javaMs), kafkajs: felt(0) },
      groups: {
        share: { ...literalRun({}, 5_000).produce, silence: literalRun({}, 14_000).produce, safety },
      },
    },
  };
}

test('shows the median of each client in each failure', () => {
  const results = [10_000, 30_000, 12_000].map((ms, i) => resultOf('kill-leader', i + 1, ms));
  const [writes, groups, records] = clientTables(results);
  expect(writes).toMatchObject({
    title: 'Writes unavailable, KRaft 3.9.2',
    heads: ['', 'cluster', 'java', 'kafkajs'],
    rows: [['kill-leader', '9.2 s', '12.0 s', '–']],
  });
  expect(groups).toMatchObject({
    heads: ['', 'cluster', 'share'],
    rows: [['kill-leader', '9.2 s', '14.0 s']],
  });
  expect(records!.rows).toEqual([
    ['lost', '0', '0', ''],
    ['written twice', '9', '9', ''],
    ['out of order', '0', '0', ''],
    ['failed writes', '6', '6', ''],
    ['not delivered', '', '', '0'],
    ['delivered twice', '', '', '21'],
  ]);
  expect(formatClients(results)).toContain('  kill-leader   9.2 s     12.0 s   –');
});

test('has no tables for runs with less than two clients', () => {
  const { run, ...result } = resultOf('kill-leader', 1, 1);
  expect(clientTables([{ ...result, run: { ...run!, workload: literalRun().workload } }])).toEqual([]);
});

test('runs without the whole wait of a group show what they measured, under its own title', () => {
  const result = resultOf('kill-leader', 1, 1);
  delete result.run!.groups.share!.silence;
  const waits = clientTables([result])[1]!;
  expect(waits).toMatchObject({
    title: 'Consumer groups waited for written records, KRaft 3.9.2',
    heads: ['', 'share'],
    rows: [['kill-leader', '5.0 s']],
  });
  expect(waits.notes!.join()).not.toContain('including the outage');
});
