/** From the log of an attached broker to the check that no thread died. */
import { expect, test } from 'vitest';
import { type CheckedRun, type CheckResult, runChecks } from '../../../../src/judge/extensions/check.ts';
import { noCrash } from '../../../../src/judge/verdicts/checks/whole-cluster/processes.ts';
import { observeNodeLogs } from '../../../../src/kafka/workloads/observers/nodes.ts';
import type { Cluster } from '../../../../src/model/cluster/cluster.ts';
import { createEmit, type RunClock } from '../../../../src/model/history/clock.ts';
import { measureWholeCluster } from '../../../../src/model/history/measures/whole-cluster/index.ts';

const clock: RunClock = { startedAt: new Date(0), now: () => 9e9, at: (ms) => ms * 1e6 };

async function judgeLog(lines: string[] | undefined, role = 'broker'): Promise<CheckResult> {
  const end = new AbortController();
  async function* follow(): AsyncGenerator<string> {
    yield* lines!.map((line) => `[1970-01-01T00:00:05,000] ${line}`);
    end.abort();
  }
  const nodes = [{ name: 'kafka-1', id: 1, roles: [role] }];
  const cluster = { topology: { nodes }, isMember: () => true, journal: {}, logs: lines && { follow } };
  const measure = measureWholeCluster(nodes);
  const emit = createEmit(clock, measure.add);
  emit({ kind: 'process', node: 'kafka-1', running: true, exitCode: null }, 0);
  const observation = { clock, emit, signal: end.signal };
  await observeNodeLogs(cluster as unknown as Cluster, '/dev/null', () => {}, observation);
  return runChecks([noCrash], { wholeCluster: measure.result() } as CheckedRun)[0]!;
}

const ofServer = 'INFO Loaded 3 logs (kafka.log.LogManager)';
const ofCleaner = 'INFO Starting the log cleaner (kafka.log.LogCleaner)';
const ofOtherLayout = '<event logger="kafka.log.LogManager" level="INFO">Loaded 3 logs</event>';
const allThreads = 'dead threads of kafka-1';

test.for<[string, string[] | undefined, string]>([
  ['is not available', undefined, allThreads],
  ['is empty', [], allThreads],
  ['has an unknown layout', [ofOtherLayout], allThreads],
  [
    'has a known layout only in its start script',
    ['INFO Starting Kafka', ofOtherLayout, ofOtherLayout],
    allThreads,
  ],
  ['lacks the log cleaner', [ofServer], 'the log cleaner of kafka-1'],
])('the check does not hold if the log %s', async ([, lines, subject]) => {
  expect(await judgeLog(lines)).toMatchObject({ state: 'not-checked', gaps: [{ subject }] });
});

test('the check holds for a log that shows all threads of its node', async () => {
  expect((await judgeLog(['===> Launching', ofServer, ofCleaner])).state).toBe('held');
  expect((await judgeLog([ofServer], 'controller')).state).toBe('held');
});

test('a dead thread breaks the check, although the log lacks the log cleaner', async () => {
  expect((await judgeLog(['ERROR [reaper]: Error due to (kafka.server.Reaper)'])).state).toBe('broken');
});
