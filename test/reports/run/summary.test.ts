import { expect, test } from 'vitest';
import { formatRows } from '../../../src/base/document/terminal.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { formatOutage } from '../../../src/model/history/measures/outages.ts';
import { detailRun } from '../../../src/reports/run/details.ts';
import { summarizeRun } from '../../../src/reports/run/summary.ts';
import { literalRun } from '../../judge/literal-results.ts';

const summary = (changes: Partial<Run>, longestMs?: number) =>
  Object.fromEntries(summarizeRun(literalRun(changes, longestMs)));
const details = (changes: Partial<Run>) => formatRows(detailRun(literalRun(changes)), 1_000);

const fault = literalRun().faults[0]!;

test('names the target of a fault and its role', () => {
  const evidence = { 'partitions led': 1, 'active controller': true };
  expect(summary({ faults: [{ ...fault, evidence }] }).Fault).toBe(
    'killed broker-2, leader of 1 partition, active controller',
  );
  const links = ['broker-1->broker-3', 'broker-2->broker-3'];
  expect(summary({ faults: [{ ...fault, kind: 'partition', nodes: [], links }] }).Fault).toBe(
    'partitioned 2 links of broker-3',
  );
  expect(summary({ faults: Array(7).fill(fault) })['Faults 1 to 7']).toBe('killed broker-2');
  const different = Array.from({ length: 7 }, (_, i) => ({ ...fault, nodes: [`broker-${i}`] }));
  expect(summary({ faults: different })).toMatchObject({
    'Fault 5': 'killed broker-4',
    'Faults 6 and 7': 'use --verbose to list them',
  });
});

test('shows other actions instead of a fault', () => {
  const actions = [{ atMs: 1, what: 'migrate', tookMs: 1, detail: '' } as const];
  expect(summary({ faults: [], actions })).toMatchObject({ Actions: 'migrated' });
  expect(summary({ faults: [], actions })).not.toHaveProperty('Fault');
  expect(summary({ faults: [] })).not.toHaveProperty('Recovery');
});

test('blames a replica only if more partitions than the broken leader had were unavailable', () => {
  const follower = [{ ...fault, evidence: { 'partitions led': 0 } }];
  expect(summary({ faults: follower })['Writes unavailable']).toBe(
    '9.2 s on 1 of 1 partitions (acks=all waited until the dead replica left the ISR)',
  );
  const replication = { ...literalRun().replication, isrShrinks: 0 };
  expect(summary({ faults: follower, replication })['Writes unavailable']).toBe('9.2 s on 1 of 1 partitions');
  const led = [{ ...fault, evidence: { 'partitions led': 1 } }];
  expect(summary({ faults: led })['Writes unavailable']).toBe('9.2 s on 1 of 1 partitions');
});

test('blames a replica only if the outage ended when the cluster declared the broker dead', () => {
  const faults = [{ ...fault, evidence: { 'partitions led': 0 } }];
  const { recovery } = literalRun();
  const explain = (detectedMs: number | null) =>
    summary({ faults, recovery: { ...recovery, detectedMs } }, 95_000)['Writes unavailable'];
  expect(explain(94_000)).toMatch(/waited until the dead replica left the ISR/);
  expect([8_000, 96_000, null].map(explain)).toEqual(Array(3).fill('95.0 s on 1 of 1 partitions'));
});

test('says that writes were refused if most of them were', () => {
  const errors = { CONNECTION_CLOSED: 400, NOT_ENOUGH_REPLICAS: 13_000 };
  expect(summary({ errors }, 95_000)['Writes unavailable']).toBe(
    '95.0 s on 1 of 1 partitions (rejected with NOT_ENOUGH_REPLICAS: too few replicas were in sync)',
  );
  expect(summary({ errors: { ...errors, CONNECTION_CLOSED: 13_000 } })['Writes unavailable']).not.toMatch(
    /refused/,
  );
});

test('marks an outage that was still unavailable when the run ended', () => {
  const { produce } = literalRun();
  const [partition] = produce.partitions;
  const windows = [{ ...partition!.windows[0]!, toMs: null, ongoing: true }];
  const ongoing = { ...produce, partitions: [{ ...partition!, windows }] };
  expect(summary({ produce: ongoing })['Writes unavailable']).toMatch(
    /^≥ 9\.2 s on 1 of 1 partitions, still unavailable when the run ended/,
  );
});

test('tells partitions apart that were unavailable for different times', () => {
  const { produce } = literalRun();
  const [partition] = produce.partitions;
  const writes = (...outagesMs: number[]) => {
    const partitions = outagesMs.map((longestMs) =>
      longestMs === 0 ? { ...partition!, longestMs, windows: [] } : { ...partition!, longestMs },
    );
    return summary({ produce: { ...produce, longestMs: Math.max(...outagesMs), partitions } })[
      'Writes unavailable'
    ];
  };
  expect(writes(8_300, 22_000, 7_900)).toBe('22.0 s on 1 of 3 partitions, 8.3 s on 2');
  expect(writes(9_300, 8_800, 8_700)).toMatch(/^9\.3 s on 3 of 3 partitions/);
  expect(writes(30_000, 0, 28_000, 0)).toBe('30.0 s on 2 of 4 partitions');
  expect(writes(40_000, 30_000, 20_000, 10_000, 5_000)).toBe(
    '40.0 s on 1 of 5 partitions, 30.0 s on 1, up to 20.0 s on 3',
  );
});

test('says when an outage was longer than expected, and when attempts waited longer than usual', () => {
  const predicted = {
    atMostMs: 12_000,
    setting: 'broker.session.timeout.ms=9000',
    because: 'broker.session.timeout.ms 9000 ms',
  };
  expect(summary({ predicted }, 12_000).Expected).toMatch(/election\)$/);
  expect(summary({ predicted }, 12_001).Expected).toMatch(/, but writes were unavailable for longer$/);
  const { workload } = literalRun();
  expect(summary({})).not.toHaveProperty('Probe timeout');
  const patient = { workload: { ...workload, probeTimeoutMs: 30_000 } };
  expect(summary(patient)).not.toHaveProperty('Probe timeout');
  expect(summary({ ...patient, errors: { CLIENT_TIMEOUT: 3 } })['Probe timeout']).toMatch(
    /^30 s instead of the default 2 s/,
  );
});

test('shows how short an outage can be without being seen', () => {
  const { produce } = literalRun({}, 0);
  expect(formatOutage(produce)).toBe('none over 250 ms');
  expect(formatOutage({ ...produce, thresholdMs: 25_000 })).toBe('none over 25.0 s');
  expect(formatOutage({ ...produce, longestMs: null })).toBe('unknown');
});

test('shows administration and new clients if they were measured', () => {
  expect(summary({})).not.toHaveProperty('Admin unavailable');
  const measured = summary({ admin: literalRun().produce, newClients: literalRun({}, 0).produce });
  expect(measured).toMatchObject({ 'Admin unavailable': '9.2 s', 'New clients failed': 'none over 250 ms' });
});

test('leaves out recovery steps that were not needed, and puts unreached steps last', () => {
  const { recovery } = literalRun();
  const noElection = { ...recovery, detectedMs: null, electedMs: null };
  expect(summary({ recovery: noElection })['After the fault']).toBe('full ISR 16.3 s');
  const noRecovery = { ...recovery, firstAckMs: null, electedMs: null };
  expect(summary({ recovery: noRecovery })['After the fault']).toBe(
    'detected 9.0 s → full ISR 16.3 s → new leader not seen',
  );
});

test('says in words that the ISR never shrank', () => {
  const recovery = { ...literalRun().recovery, detectedMs: null, electedMs: null, fullIsrMs: 0 };
  expect(summary({ recovery })['After the fault']).toBe('the ISR stayed full');
});

test('names the uncaught errors of client libraries', () => {
  const crash = {
    atMs: 1,
    what: 'the platformatic producer threw an uncaught TypeError',
    isCrash: true,
  } as const;
  const harness = { ...literalRun().harness, notes: [crash, { atMs: 2, what: 'another note' }, crash] };
  expect(summary({ harness })['Client crashed']).toBe(`${crash.what} (2 times)`);
});

test('marks expected data loss', () => {
  const safety = { ...literalRun().safety, lost: 530, corrupted: 2 };
  const expectation = {
    name: 'records are lost',
    measure: 'safety.lost',
    bound: '≥ 100',
    measured: 530,
    outcome: 'passed',
  } as const;
  expect(summary({ safety, expectations: [expectation] }).Records).toBe(
    '4,812 acknowledged, 530 lost (expected), 0 duplicated, 2 corrupted',
  );
  expect(summary({ safety }).Records).toContain('530 lost, ');
  expect(summary({ safety: { ...safety, lost: null } }).Records).toContain('lost: unknown');
});

test('details have the bounds of outages, elections and stalls', () => {
  const text = details({
    controllers: { changes: 1, electedMs: 1_400, servesMs: 2_600, loadingMs: 1_200, epochs: [] },
    replication: { ...literalRun().replication, isrShrinks: 6, leaderChanges: 2 },
    harness: { ...literalRun().harness, stalls: [{ fromMs: 0, toMs: 300 }] },
    actions: [{ atMs: 9_000, what: 'create-topics', tookMs: 2_500, detail: '1,000 topics' }],
  });
  for (const line of [
    'create-topics: 1,000 topics (2.5 s)',
    'writes: at least 9.2 s, at most 9.2 s',
    '1 new controller (elected after 1.4 s, active after 2.6 s), 2 partition leader changes, 6 ISR shrinks',
    'stalled 1 time, for 300 ms in total (longest stall: 300 ms)',
  ]) {
    expect(text).toContain(line);
  }
});

test('evidence that many links share is counted', () => {
  const evidence = { 'a->b': 'refused', 'b->a': 'refused', 'a->c': 'open', seconds: 4 };
  expect(details({ faults: [{ ...fault, kind: 'cut', evidence }] })).toContain(
    'cut: seconds 4, 2 links refused, a->c open',
  );
});

test('names a second outage after the healing, although it is shorter than the first', () => {
  const run = literalRun();
  const second = { fromMs: 23_000, toMs: 31_400, atLeastMs: 8_400, atMostMs: 8_400, ongoing: false };
  run.produce.partitions[0]!.windows.push(second);
  expect(
    summarizeRun(run)
      .map(([, text]) => text)
      .join('\n'),
  ).toMatch(/^9\.2 s on .*\nagain after the fault was healed: 8\.4 s on /m);
});
