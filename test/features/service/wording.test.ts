import { expect, test } from 'vitest';
import { drawService } from '../../../src/features/service/draw.ts';
import { listProxyGaps } from '../../../src/features/service/failure.ts';
import { checkService } from '../../../src/features/service/measure/index.ts';
import { summarizeService } from '../../../src/features/service/summary.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { checkRecords } from '../../../src/judge/verdicts/checks/cluster.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import { viewRun } from '../../../src/reports/html/run-view.ts';
import { detailRun } from '../../../src/reports/run/details.ts';
import { listFaultRows } from '../../../src/reports/run/fault-rows.ts';
import { literalRun } from '../../judge/literal-results.ts';
import { serviceEntries } from '../../reports/html/own-scenes.ts';

const fold = checkService();
for (const entry of serviceEntries) fold.add(entry);
const service = fold.result()!;

test('beside a service that lost records, "no record is lost" names the test topic', () => {
  const expectations = judgeExpectations(
    [
      { name: 'no record is lost', measure: 'safety.lost', equals: 0 },
      { name: 'exactly once', measure: 'service.violations', equals: 0 },
    ],
    literalRun({ service }),
  );
  const run = literalRun({ service, expectations });
  const listNames = (each: Run) => viewRun(each).expectations.map(({ name }) => name);
  expect(listNames(run)).toEqual(['no record is lost (test topic)', 'exactly once']);
  expect(detailRun(run)).toContainEqual(['Passed', 'no record is lost (test topic)']);
  expect(checkRecords(run).title).toContain('(test topic)');
  expect(listNames({ ...run, service: null })[0]).toBe('no record is lost');
});

test.each([
  [15_500, 'no output for up to 15.4 s'],
  [32_000, '32.0 s of overlapping stalls, each up to 15.4 s'],
])('the label of a bar of %d ms agrees with its length', (toMs, text) => {
  const bar = { fromMs: 0, toMs };
  const overTime = { ...bar, pauses: [bar], missing: [], malformed: [], duplicated: [] };
  const { own } = drawService({ ...service, silenceMs: 15_400 }, overTime);
  expect(own!.lanes[0]!.gaps).toEqual([{ ...bar, text }]);
});

test.each([
  [{ action: 'lose-request', api: 'Produce', of: 'service' }, "dropped the service's Produce requests"],
  [{ action: 'lose-answer', api: 'EndTxn' }, 'dropped the responses to EndTxn requests'],
  [
    { action: 'error', api: 'Heartbeat, JoinGroup', error: 'NOT_COORDINATOR' },
    'rejected Heartbeat, JoinGroup requests with NOT_COORDINATOR',
  ],
  [{}, 'as it was stored'],
])('describes %o in plain words', (facts, text) => {
  const evidence = { request: 'as it was stored', ...facts };
  const fault = { ...literalRun().faults[0]!, kind: 'request', evidence };
  expect(listFaultRows(literalRun({ faults: [fault] }))).toEqual([['Fault', text]]);
});

test.each([
  [{ 'orders partitions': 6, 'invoices partitions': 6 }, 'added partitions to orders and invoices'],
  [{}, 'added no partitions'],
])('names only the topics that grew: %o', (evidence, text) => {
  const fault = { ...literalRun().faults[0]!, kind: 'add-partitions', evidence };
  expect(listFaultRows(literalRun({ faults: [fault] }))).toEqual([['Fault', text]]);
});

test.each([
  [2, 'KafkaJSNumberOfRetriesExceeded: Closed connection', 1],
  [0, 'KafkaJSNumberOfRetriesExceeded: Closed connection', 0],
  [2, 'TypeError: order is undefined', 0],
  [0, '[Consumer] Crash: KafkaJSConnectionClosedError: Closed connection', 1],
])('%i exits after "%s" leave %i doubts about the proxy', (restarts, line, gaps) => {
  const exited = { ...service, restarts, errors: [{ service: 'shop', line }] };
  const run = literalRun();
  run.cluster.images = { toxiproxy: 'kafka-chaos/toxiproxy' };
  expect(listProxyGaps(exited, run)).toHaveLength(gaps);
  const onExistingCluster = { ...run, cluster: { ...run.cluster, images: {} } };
  expect(listProxyGaps(exited, onExistingCluster)).toEqual([]);
});

test.each([
  ['./shop', 0],
  ['docker run --network host shop', 1],
])('on its own links, "%s" leaves %i doubts about the proxy', (command, gaps) => {
  const errors = [{ service: 'shop', line: 'Closed connection' }];
  const run = literalRun();
  run.cluster.images = { toxiproxy: 'kafka-chaos/toxiproxy' };
  run.workload = { ...run.workload, service: { ...run.workload.service!, command } };
  expect(listProxyGaps({ ...service, restarts: 2, errors, clients: [] }, run)).toHaveLength(gaps);
});

const summarize = (changes: object): string =>
  JSON.stringify(summarizeService({ ...service, ...changes }, literalRun(), {}));

test('the times of polled results come with their precision', () => {
  const queries = { complete: 9, failed: 0, resolutionMs: 600, worstResolutionMs: 900 };
  expect(summarize({ queries })).toContain('can be 600 ms too long (at worst 900 ms)');
});

test('an input command is not called an API', () => {
  const requests = { accepted: 9, refused: 1, unanswered: 1, timedOut: 0, longestMs: 2_000 };
  expect(summarize({ requests, input: 'POST http://api/orders' })).toMatch(/\bAPI\b|HTTP/);
  expect(summarize({ requests, input: 'the input command' })).not.toMatch(/\bAPI\b|HTTP/);
});
