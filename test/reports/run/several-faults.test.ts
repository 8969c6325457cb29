import { expect, test } from 'vitest';
import { formatRows } from '../../../src/base/document/terminal.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { summarizeRun } from '../../../src/reports/run/summary.ts';
import { summaryMd } from '../../../src/reports/suite/summary-md.ts';
import { formatResults } from '../../../src/reports/terminal.ts';
import { literalResult, literalResults, literalRun } from '../../judge/literal-results.ts';

const base = literalRun();

/** Outages of the only partition, as their start and their end in ms. */
function toOutages(...spans: [number, number][]): Run['produce'] {
  const windows = spans.map(([fromMs, toMs]) => ({
    fromMs,
    toMs,
    atLeastMs: 0,
    atMostMs: toMs - fromMs,
    ongoing: false,
  }));
  const longestMs = Math.max(...windows.map(({ atMostMs }) => atMostMs));
  return {
    ...base.produce,
    longestMs,
    partitions: [{ partition: 0, windows, longestMs, unavailableMs: longestMs }],
  };
}

/** The brokers begin to shut down at these times, and their processes end 2.5 s later. */
function stopAt(...startsMs: number[]): Pick<Run, 'faults' | 'phases'> {
  return {
    phases: startsMs.map((atMs) => ({ name: 'fault', atMs })),
    faults: startsMs.map((atMs, i) => ({
      ...base.faults[0]!,
      kind: 'stop',
      nodes: [`broker-${i + 1}`],
      injectedAtMs: atMs + 2_500,
    })),
  };
}

const twoStops: Partial<Run> = {
  ...stopAt(10_000, 20_000),
  produce: toOutages([10_100, 10_400], [20_100, 40_500]),
  recovery: { ...base.recovery, electedMs: 0, firstAckMs: 73, detectedMs: 8_500, fullIsrMs: 28_500 },
  faultRecoveries: [
    { detectedMs: null, electedMs: 200, fullIsrMs: 31_000 },
    { detectedMs: null, electedMs: 300, fullIsrMs: 21_000 },
  ],
};

const summarize = (changes: Partial<Run>): string => formatRows(summarizeRun(literalRun(changes)), 120);

test('each line says which fault it is about', () => {
  expect(`\n${summarize(twoStops)}`).toBe(`
  Fault 1             shut down broker-1
  Fault 2             shut down broker-2
  Writes unavailable  after fault 1: 300 ms on 1 of 1 partitions
                      after fault 2: 20.4 s on 1 of 1 partitions
  Reads unavailable   none over 250 ms
  Producer errors     450 CONNECTION_CLOSED
  Recovery            19.0 s after the last healing began
  Timeline            after fault 1: new leader 200 ms → all partitions writable 400 ms → full ISR 31.0 s
                      after fault 2: new leader 300 ms → all partitions writable 20.5 s → full ISR 21.0 s
  Records             4,812 acknowledged, 0 lost, 0 duplicated`);
});

test('results of earlier versions show only the steps whose fault is certain', () => {
  expect(summarize({ ...twoStops, faultRecoveries: undefined })).toMatch(
    /after fault 1: all partitions writable 400 ms → new leader 2\.5 s\n +after fault 2: all partitions writable 20\.5 s → full ISR 21\.0 s\n/,
  );
});

test('an outage that lasts from one fault to the next names both', () => {
  expect(summarize({ ...twoStops, produce: toOutages([5_000, 6_000], [10_100, 40_500]) })).toMatch(
    /before fault 1: 1\.0 s .*\n +during faults 1 and 2: 30\.4 s /,
  );
});

test('of many faults, the summary has the longest outages, and the recovery after the longest', () => {
  const text = summarize({
    ...stopAt(10_000, 20_000, 30_000, 40_000),
    produce: toOutages([10_000, 11_000], [20_000, 24_000], [30_000, 35_000], [40_000, 42_000]),
    recovery: { ...base.recovery, fullIsrMs: 0 },
  });
  expect(text).toMatch(
    /after fault 2: 4\.0 s .*\n +after fault 3: 5\.0 s .*\n +at other times: up to 2\.0 s\n/,
  );
  expect(text).toMatch(/Timeline +after fault 3: all partitions writable 5\.0 s\n {2}Records/);
});

test('a slower client names its fault', () => {
  const parts = [{ cause: 'rebalancing', ms: 5_000, setting: null, value: null } as const];
  const delay = {
    client: 'java',
    does: 'reads',
    partition: 0,
    fromMs: 21_000,
    toMs: 26_000,
    clusterMs: 0,
    parts,
  } as const;
  expect(summarize({ ...twoStops, delays: [delay] })).toMatch(
    /Client delays +after fault 2: the java group was unavailable 5\.0 s longer/,
  );
});

test('runs side by side have a section for each fault', () => {
  const results = (['zk', 'kraft'] as const).map((mode) =>
    literalResult({ mode, run: literalRun({ ...twoStops, mode }) }),
  );
  expect(formatResults(results)).toMatchInlineSnapshot(`
    "
    ✓ kill-leader

                                  ZooKeeper 3.9.2    KRaft 3.9.2
      Writes unavailable          20.4 s             20.4 s
      Reads unavailable           none over 250 ms   none over 250 ms
      Recovery                    19.0 s             19.0 s
      Records lost                0                  0
      Records acknowledged        4,812              4,812

      Producer errors
        CONNECTION_CLOSED         450                450

      After fault 1
        new leader                200 ms             200 ms
        all partitions writable   400 ms             400 ms
        all replicas in sync      31.0 s             31.0 s

      After fault 2
        new leader                300 ms             300 ms
        all partitions writable   20.5 s             20.5 s
        all replicas in sync      21.0 s             21.0 s

      Fault 1       shut down broker-1
      Fault 2       shut down broker-2
      Write outage  after fault 1: 300 ms on 1 of 1 partitions
                    after fault 2: 20.4 s on 1 of 1 partitions

    "
  `);
});

test('summary.md says which fault its recovery is about', () => {
  const format = (run: Run): string => summaryMd(literalResults([literalResult({ run })]));
  expect(format(literalRun(twoStops))).toContain('the recovery from the last fault');
  expect(format(base)).not.toContain('several faults');
});
