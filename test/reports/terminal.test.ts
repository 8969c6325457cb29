import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test } from 'vitest';
import type { Result } from '../../src/judge/formats/suite-json.ts';
import { describeEvent, formatResults, formatRun, type ResultsFormat } from '../../src/reports/terminal.ts';
import { literalResult, literalRun } from '../judge/literal-results.ts';

const format = (results: Result[], options?: ResultsFormat) =>
  stripVTControlCharacters(formatResults(results, options));

test('a run that passed fits one screen', () => {
  const [fault] = literalRun().faults;
  const run = literalRun({
    faults: [{ ...fault!, evidence: { 'partitions led': 0 } }],
    predicted: {
      atMostMs: 12_145,
      setting: 'broker.session.timeout.ms=9000',
      because: 'broker.session.timeout.ms 9000 ms and an eighth of it',
    },
  });
  expect(format([literalResult({ run })])).toBe(`
✓ kill-leader   KRaft 3.9.2                                              60 s

  Fault               killed broker-2
  Writes unavailable  9.2 s on 1 of 1 partitions
                      (acks=all waited until the dead replica left the ISR)
  Reads unavailable   none over 250 ms
  Producer errors     450 CONNECTION_CLOSED
  Recovery            4.3 s after the healing began
  After the fault     detected 9.0 s → new leader 9.1 s → full ISR 16.3 s
  Records             4,812 acknowledged, 0 lost, 0 duplicated
  Expected            at most 12.1 s (broker.session.timeout.ms=9000 + election)

`);
});

test('a failed run begins with the expectation, its measured value and its unit', () => {
  const bound = { measure: 'produce.longestMs', bound: '≤ 2000' };
  const slow = { name: 'the outage is short', ...bound, measured: 9_200, outcome: 'failed' } as const;
  const run = literalRun({ outcome: 'failed', expectations: [slow] });
  const lines = format([literalResult({ outcome: 'failed', run })]).split('\n');
  expect(lines[1]).toMatch(/^✗ kill-leader/);
  expect(lines[3]).toBe('  Failed              the outage is short: measured 9.2 s, expected ≤ 2.0 s');
});

test('an inconclusive run begins with the reason', () => {
  const harness = { ...literalRun().harness, troubles: [{ atMs: 1, what: 'broker-2 did not start again' }] };
  const run = literalRun({ outcome: 'inconclusive', harness });
  const lines = format([literalResult({ outcome: 'inconclusive', run })]).split('\n');
  expect(lines[1]).toMatch(/^\? kill-leader/);
  expect(lines[3]).toBe('  Inconclusive        broker-2 did not start again');
});

test('a run that did not start has its reason', () => {
  expect(format([literalResult({ outcome: 'not run' })])).toContain('  Not run  interrupted before\n');
});

test('a reason of another program cannot colour or clear the terminal', () => {
  const result = literalResult({ outcome: 'not run', reason: '\u001b[2J\u001b[31mTypeError\u001b[0m' });
  expect(formatResults([result])).toContain('  Not run  TypeError\n');
});

test('two modes begin with a table, and nothing is said twice', () => {
  const results = [literalResult({ mode: 'zk' }, 17_300), literalResult()];
  const text = format(results);
  expect(text.match(/✓|killed broker-2|Writes unavailable|Recovery/g)).toEqual([
    '✓',
    'Writes unavailable',
    'Recovery',
    'killed broker-2',
  ]);
  results[1]!.run!.safety.duplicates = 3;
  expect(format(results)).toMatch(/Records +KRaft 3\.9\.2: 4,812 acknowledged, 0 lost, 3 duplicated/);
  expect(text).toMatch(/ZooKeeper 3\.9\.2 +KRaft 3\.9\.2\n/);
  expect(text).toMatch(/Writes unavailable +17\.3 s +9\.2 s\n/);
});

test('a run that did not pass comes before the table, with its reason', () => {
  const failed = literalResult({ index: 1, outcome: 'failed' });
  const text = format([literalResult(), failed]);
  expect(text.indexOf('✗')).toBeLessThan(text.indexOf('Result '));
});

test('in a large suite, runs that passed have one line each', () => {
  const passed = Array.from({ length: 8 }, (_, index) =>
    literalResult({ index, experiment: `number-${index}` }),
  );
  const text = format([...passed, literalResult({ index: 8, outcome: 'not run' })]);
  expect(text.match(/^✓ /gm)).toHaveLength(8);
  expect(text.match(/^ {2}Fault/gm)).toBeNull();
  expect(text).toContain('interrupted before');
});

test('verbose output has the details of every run, and where the time went', () => {
  const phases = [{ name: 'steady' as const, atMs: 10_000 }];
  const text = format([literalResult({ run: literalRun({ phases }) })], { verbose: true });
  expect(text).toMatch(/Evidence +kill: broker-2 exitCode 137\n/);
  expect(text).toMatch(
    /Write attempts +of the probe, after the warm-up: 4,812 succeeded, 0 rejected,\s+450 with unknown outcome\n +errors: CONNECTION_CLOSED 450\n/,
  );
  expect(text).toMatch(/Time +1 run took 60\.0 s: boot 5\.0 s/);
});

test('no line is longer than 80 columns', () => {
  const long = 'a long explanation of what the run could not do, '.repeat(10);
  const harness = {
    ...literalRun().harness,
    troubles: [{ atMs: 1, what: long }],
    notes: [{ atMs: 1, what: long }],
  };
  const run = literalRun({ outcome: 'inconclusive', harness });
  const lines = format([literalResult({ outcome: 'inconclusive', run })], { verbose: true }).split('\n');
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
});

test('clients are side by side where applications ran', () => {
  const { produce, latencyMs, recovery } = literalRun();
  const measured = {
    produce,
    latencyMs,
    recovery,
    errors: {},
    longestSendMs: 11_500,
    safety: { lost: 0, dropped: 0, duplicates: 2, reordered: 0 },
  };
  const application = { client: 'java', intervalMs: 100, acks: 'all' } as const;
  const run = literalRun({ clients: { java: measured } });
  run.workload.applications = [application];
  const text = stripVTControlCharacters(formatRun(run));
  expect(text).toMatch(/^ +probe \(kafkajs\) +java$/m);
  expect(text).toMatch(/^ {2}Longest send +0 ms +11\.5 s$/m);
  expect(text).toMatch(/^ {2}Duplicated +– +2$/m);
});

describe('an event', () => {
  const event = { type: 'event', timeNs: 1 } as const;

  test('of a fault has its targets and not its evidence', () => {
    const fault = { kind: 'fault-injected', fault: 'kill', evidence: { 'broker-1 pid': 7 } } as const;
    expect(describeEvent({ ...event, ...fault, nodes: ['broker-1'], links: [] })).toBe('kill: broker-1');
    const links = ['broker-1->broker-2', 'broker-1->broker-3'];
    expect(describeEvent({ ...event, ...fault, nodes: [], links })).toBe('kill: 2 links of broker-1');
  });

  test('of a fault without nodes says what was done', () => {
    const fault = { kind: 'fault-injected', fault: 'kill-service', evidence: { instance: 1 } } as const;
    expect(describeEvent({ ...event, ...fault, nodes: [], links: [] })).toBe(
      'killed instance 1 of the service',
    );
  });

  test('of a measurement has its value', () => {
    expect(describeEvent({ ...event, kind: 'heap', node: 'controller-2', liveBytes: 52_349_240 })).toBe(
      'live heap of controller-2: 52.3 MB',
    );
    expect(describeEvent({ ...event, kind: 'ensemble', epoch: 1, writes: 3_050, processorMs: 2_500 })).toBe(
      'ZooKeeper ensemble so far: 3,050 writes, 2.5 s of CPU time',
    );
  });
});
