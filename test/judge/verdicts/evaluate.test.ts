import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { exitStatus, UsageError } from '../../../src/base/errors.ts';
import { check } from '../../../src/entry/commands/check.ts';
import type { RunFacts } from '../../../src/judge/formats/run-facts.ts';
import { serializeRun } from '../../../src/judge/formats/run-json.ts';
import { serializeSuite } from '../../../src/judge/formats/suite-json.ts';
import { writeResults } from '../../../src/judge/storage/write-results.ts';
import { evaluate } from '../../../src/judge/verdicts/evaluate.ts';
import { isOverloaded } from '../../../src/judge/verdicts/outcomes.ts';
import type { Entry } from '../../../src/model/history/entry.ts';
import { openJournal } from '../../../src/model/history/journal.ts';
import { terminalOf } from '../../entry/commands/quiet-terminal.ts';
import {
  consume,
  event,
  healed,
  injected,
  inTime,
  operation,
  phase,
  read,
  steady,
  write,
} from '../../model/history/literals.ts';

const facts: RunFacts = {
  mode: 'kraft',
  kafkaVersion: '3.9.2',
  client: 'kafkajs',
  seed: 7,
  cluster: {
    bootMs: 5_000,
    usedBy: [],
    nodes: [{ name: 'broker-1', id: 1, roles: ['broker'] }],
    images: { kafka: 'kafka' },
    effectiveConfig: {},
  },
  workload: {
    intervalMs: 20,
    partitions: 1,
    acks: 'all',
    probeTimeoutMs: 2_000,
    applications: [],
    isolation: 'committed',
  },
  predicted: null,
  expectations: [
    { name: 'the outage is felt', measure: 'produce.longestMs', atLeast: 1_000 },
    { name: 'nothing lost', measure: 'safety.lost', equals: 0 },
  ],
  harness: { version: '0.1.0', node: 'v24.0.0' },
};

/** An outage of three seconds, of which the cluster recovers; one record is read back. */
const whole = inTime(
  phase(0, 'steady'),
  [write(0, 'probe-0/0', 0), ...steady(20, 1_000)],
  phase(1_000, 'fault'),
  injected(1_010),
  steady(4_000, 6_000),
  healed(6_000),
  event(6_100, { kind: 'healed', evidence: { 'all in sync': true } }),
);
const ending: Entry[] = [phase(7_000, 'final-read'), read(7_001, 'probe-0/0', 0), phase(7_500, 'end')];

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-evaluate-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
  vi.restoreAllMocks();
});

function history(entries: readonly Entry[], reported: object = facts): string {
  const path = join(folder, 'history.ndjson');
  const journal = openJournal(path);
  journal.begin({
    startedAt: new Date(0),
    experiment: 'kill-leader',
    facts: reported as Record<string, unknown>,
  });
  for (const entry of entries) journal.append(entry);
  journal.close();
  return path;
}

describe('evaluate', () => {
  test.each([
    [0, 'inconclusive'],
    [0.5, 'failed'],
  ])('with the idle share %d of the CPUs, a recovery that never came is %s', async (idle, outcome) => {
    const unrecovered = { waitedMs: 120_000, silentNodes: ['broker-1'], damagedLinks: [], lagging: [] };
    const entries = inTime(
      [phase(0, 'steady'), write(0, 'probe-0/0', 0), phase(1_000, 'fault'), injected(1_010)],
      event(126_000, { kind: 'processors', fromNs: 6e9, toNs: 126e9, idle, stolen: 0 }),
      event(126_000, { kind: 'unrecovered', ...unrecovered }),
      [phase(127_000, 'final-read'), read(127_001, 'probe-0/0', 0), phase(128_000, 'end')],
    );
    const expectations = [{ name: 'Kafka recovers', measure: 'recovery.afterStartMs', atMost: 90_000 }];
    const run = await evaluate(history(entries, { ...facts, expectations, breaks: [] }));
    expect(run.expectations).toMatchObject([{ measured: null, outcome }]);
    expect(run.outcome, run.decision!.reasons.join()).toBe(outcome);
  });

  test.each([
    [70, 'after', true, 100],
    [20, 'after', false, 100],
    [70, 'before', false, 0],
  ])(
    'if the CPUs are saturated for %d s %s the fault, "overloaded" is %s',
    async (forS, _, expected, fromS) => {
      const samples = Array.from({ length: 20 }, (_, index) => {
        const atS = index * 10;
        const idle = atS >= fromS && atS < fromS + forS ? 0.01 : 0.5;
        const span = { fromNs: atS * 1e9, toNs: (atS + 10) * 1e9 };
        return event((atS + 10) * 1_000, { kind: 'processors', ...span, idle, stolen: 0 });
      });
      const entries = inTime(
        [phase(0, 'steady'), write(0, 'probe-0/0', 0), phase(80_000, 'fault'), injected(80_010)],
        samples,
        [phase(201_000, 'final-read'), read(201_001, 'probe-0/0', 0), phase(202_000, 'end')],
      );
      expect(isOverloaded(await evaluate(history(entries, facts)))).toBe(expected);
    },
  );

  test.each([
    ['committed', 1_000],
    ['uncommitted', 250],
  ] as const)(
    'transactions raise the threshold of reads correctly for %s records',
    async (isolation, thresholdMs) => {
      const transactions = { intervalMs: 200, abortEvery: 4, oneSend: false };
      const workload = { ...facts.workload, transactions, isolation };
      const reads = steady(0, 1_000, 20, { kind: 'fetch' });
      const run = await evaluate(history([...whole, ...reads, ...ending], { ...facts, workload }));
      expect(run.consume?.thresholdMs).toBe(thresholdMs);
      expect(run.produce.thresholdMs).toBe(250);
    },
  );

  test('measures new clients', async () => {
    const newClients = { intervalMs: 1_000 };
    const workload = { ...facts.workload, newClients };
    const arrivals = [1_500, 2_500, 3_500].map((atMs) =>
      operation(atMs, atMs + 20, { kind: 'connect', process: 'new-client' }),
    );
    const run = await evaluate(history(inTime(whole, arrivals, ending), { ...facts, workload }));
    expect(run.newClients).toMatchObject({ thresholdMs: 5_000, longestMs: 0, ok: 3, fail: 0 });
    // A new client writes nothing.
    expect(run.safety.acknowledged).toBe(whole.filter((entry) => entry.type === 'operation').length);
  });

  test('computes the whole run.json', async () => {
    const run = await evaluate(history([...whole, ...ending]));
    expect(run).toMatchObject({
      experiment: 'kill-leader',
      mode: 'kraft',
      seed: 7,
      startedAt: new Date(0).toISOString(),
      durationMs: 7_500,
      healed: { atMs: 6_100 },
      cluster: { bootMs: 5_000 },
      harness: { version: '0.1.0', troubles: [] },
      newClients: null,
      serviceHealth: null,
    });
    expect(run.produce.longestMs).toBeGreaterThan(3_000);
    expect(run.expectations.map(({ outcome }) => outcome)).toEqual(['passed', 'failed']);
    // All but one record are not in the log.
    expect(run.safety.lost).toBe(run.safety.acknowledged - 1);
    expect(run.outcome).toBe('failed');
  });

  test('a run without an end is inconclusive', async () => {
    const run = await evaluate(history(whole));
    expect(run.outcome).toBe('inconclusive');
    expect(run.harness.troubles).toMatchObject([{ atMs: 6_100 }]);
  });

  test('a run is inconclusive if a step of its method failed', async () => {
    const trouble = event(1_005, { kind: 'trouble', what: 'kill: it runs still', ofMethod: true });
    const calm = inTime(
      phase(0, 'steady'),
      write(0, 'probe-0/0', 0),
      steady(20, 6_000),
      phase(1_000, 'fault'),
    );
    const noFault = await evaluate(history(inTime(calm.slice(0, 2), trouble, ending)));
    expect(noFault).toMatchObject({ outcome: 'inconclusive', faults: [] });
    expect(noFault.expectations.map(({ outcome }) => outcome)).toEqual(['inconclusive', 'passed']);
  });

  /** No write succeeded for half a second before the fault. */
  const disturbed = inTime(
    write(0, 'probe-0/0', 0),
    whole.filter((entry) => entry.type === 'event' || entry.completedNs > 500e6),
    ending,
  );

  test('an outage of a disturbed run is inconclusive', async () => {
    const short = [{ name: 'short', measure: 'produce.longestMs', atMost: 1_000 }];
    const run = await evaluate(history(disturbed, { ...facts, expectations: short }));
    expect(run.outcome).toBe('inconclusive');
  });

  test('an outage beside another cluster is inconclusive', async () => {
    const short = [{ name: 'short', measure: 'produce.longestMs', atMost: 1_000 }];
    const neighbour = event(2_000, { kind: 'note', what: 'another cluster runs', disturbs: true });
    const run = await evaluate(history(inTime(whole, neighbour, ending), { ...facts, expectations: short }));
    expect(run).toMatchObject({ outcome: 'inconclusive', harness: { noiseBeforeFault: [], troubles: [] } });
  });

  test('a disturbed run fails if records are lost', async () => {
    const run = await evaluate(history(disturbed));
    expect(run.harness.noiseBeforeFault).not.toEqual([]);
    expect(run.outcome).toBe('failed');
  });

  test('a run fails if Kafka did not recover as expected', async () => {
    const trouble = event(6_100, { kind: 'trouble', what: 'not healed: broker-1 does not serve' });
    const slow = [{ name: 'in sync again', measure: 'recovery.fullIsrMs', atMost: 9_000 }];
    const deliveries = whole.flatMap((each) =>
      each.type === 'event' ? [] : consume(each.completedNs / 1e6 + 1, each.value, 0),
    );
    const end = [trouble, phase(6_500, 'recovery'), phase(7_000, 'end')];
    const unwell = inTime(whole.slice(0, -1), deliveries, end);
    const run = await evaluate(history(unwell, { ...facts, expectations: slow }));
    expect(run).toMatchObject({ outcome: 'failed', healed: null });
  });

  test('rejects an incomplete line, and reports its position (wording)', async () => {
    const path = history([...whole, ...ending]);
    writeFileSync(path, readFileSync(path, 'utf8').slice(0, -20));
    await expect(evaluate(path)).rejects.toThrow(/is damaged at line \d+ \(byte \d+\)/);
  });

  test('rejects a history whose first line is incomplete', async () => {
    const { workload: _, ...rest } = facts;
    await expect(evaluate(history(whole, rest))).rejects.toThrow('facts.workload');
  });
});

describe('"check"', () => {
  const printed = () => {
    const lines: string[] = [];
    vi.spyOn(process.stdout, 'write').mockImplementation((text) => lines.push(String(text)) > 0);
    return lines;
  };

  const writePassingHistory = (): string => {
    const passing = { ...facts, expectations: facts.expectations.slice(0, 1) };
    const deliveries = whole.flatMap((each) =>
      each.type === 'event' ? [] : consume(each.completedNs / 1e6 + 1, each.value, 0),
    );
    return history(inTime(whole, deliveries, ending), passing);
  };

  test('returns the outcome of the run if run.json has the same numbers (wording)', async () => {
    const lines = printed();
    writeFileSync(join(folder, 'run.json'), serializeRun(await evaluate(history([...whole, ...ending]))));
    expect(await check({ dir: folder }, terminalOf())).toBe(exitStatus.failed);
    expect(lines.join('')).toMatch(/run\.json has the same numbers/);
  });

  test('accepts a run.json in which an earlier version has worded a finding differently', async () => {
    const lines = printed();
    const stored = serializeRun(await evaluate(writePassingHistory()));
    const reworded = stored.replaceAll(/"finding": ?"/g, '$&in other words: ');
    expect(reworded).not.toBe(stored);
    writeFileSync(join(folder, 'run.json'), reworded);
    expect(await check({ dir: folder }, terminalOf()), lines.join('')).toBe(exitStatus.passed);
  });

  test('fails if run.json differs, and names the differences', async () => {
    const lines = printed();
    const run = await evaluate(writePassingHistory());
    writeFileSync(join(folder, 'run.json'), serializeRun(run));
    expect(await check({ dir: folder }, terminalOf()), lines.join('')).toBe(exitStatus.passed);
    const other = { ...run, produce: { ...run.produce, ok: run.produce.ok + 1 } };
    writeFileSync(join(folder, 'run.json'), serializeRun(other));
    expect(await check({ dir: folder }, terminalOf())).toBe(exitStatus.failed);
    expect(lines.join('')).toMatch(new RegExp(`produce.ok .* ${run.produce.ok + 1}.* ${run.produce.ok}`));
  });

  test('lists all affected inputs beside the run, after a revision too, and accepts an earlier quote', async () => {
    const lines = printed();
    const output = event(7_500, { kind: 'output', numbers: [0], partition: 0, offset: 0, key: 1 });
    const input = {
      kind: 'input',
      role: 'judged',
      source: 'in-0',
      key: 1,
      sentNs: 0,
      outcome: 'ok',
    } as const;
    const began = { kind: 'pipeline-began', output: 'out', expect: 'exactly-once', anyOrder: true } as const;
    const path = history([
      ...whole,
      event(6_200, { ...began, input: ['in'], firstId: '700' }),
      ...[0, 1, 2, 3, 4].map((number) => event(6_300, { ...input, number, offset: 10 + number })),
      event(6_400, { kind: 'pipeline-ended', state: 'caught-up', absent: [], problems: null }),
      ...ending,
      output,
    ]);
    const file = join(folder, 'affected-inputs.tsv');
    const readRows = (): string[] => readFileSync(file, 'utf8').trim().split('\n').slice(1);
    const lost = [1, 2, 3, 4].map((number) => `lost\t70${number}\tin-0\t1${number}\t0`);
    await writeResults(path);
    expect(readRows()).toEqual(lost);

    appendFileSync(path, `${JSON.stringify(output)}\n`);
    const run = await writeResults(path);
    expect(readRows()).toEqual(['duplicated\t700\tin-0\t10\t2', ...lost]);

    rmSync(file);
    run.service!.errors = [{ service: 'worker', line: 'read ECONNRESET' }];
    writeFileSync(join(folder, 'run.json'), serializeRun(run));
    await check({ dir: folder }, terminalOf());
    expect(readRows()).toHaveLength(5);
    expect(lines.join('')).toContain('run.json has the same numbers');
  });

  test('reports a missing run.json', async () => {
    const lines = printed();
    history([...whole, ...ending]);
    expect(await check({ dir: folder }, terminalOf())).toBe(exitStatus.failed);
    expect(lines.join('')).toContain('run.json');
  });

  test('reports an unreadable history, and continues with the next one', async () => {
    const lines = printed();
    const path = history([...whole, ...ending]);
    for (const name of ['a', 'b', 'c']) {
      mkdirSync(join(folder, name));
      const cut = name === 'b' ? -20 : undefined;
      writeFileSync(join(folder, name, 'history.ndjson'), readFileSync(path, 'utf8').slice(0, cut));
    }
    rmSync(path);
    // The two others fail, which is worse than inconclusive.
    expect(await check({ dir: folder }, terminalOf())).toBe(exitStatus.failed);
    expect(lines.join('').match(/^✗ kill-leader/gm)).toHaveLength(2);
    expect(lines.join('')).toMatch(/b.history\.ndjson /);
    // Alone it is refused.
    await expect(check({ dir: join(folder, 'b') }, terminalOf())).rejects.toThrow(UsageError);
  });

  test('is inconclusive if one run has lost its history, or its whole folder', async () => {
    const lines = printed();
    const run = await evaluate(writePassingHistory());
    const lost = join(folder, 'lost');
    mkdirSync(lost);
    writeFileSync(join(lost, 'run.json'), serializeRun(run));
    expect(await check({ dir: folder }, terminalOf())).toBe(exitStatus.inconclusive);
    expect(lines.at(-1)).toContain(`${lost} was not checked`);

    rmSync(lost, { recursive: true });
    const { experiment, mode, kafkaVersion, startedAt } = run;
    const planned = { index: 0, experiment, mode, n: 1 };
    const head = { what: 'ours', startedAt, seed: 1, parallel: 1, kafkaVersion, planned: [planned] };
    const listed = { ...planned, kafkaVersion, attempt: 1, tookMs: 1, folder: 'lost' };
    writeFileSync(join(folder, 'suite.json'), serializeSuite(head, [{ ...listed, outcome: 'passed' }]));
    expect(await check({ dir: folder }, terminalOf())).toBe(exitStatus.inconclusive);
    expect(lines.at(-1)).toContain(`${lost} was not checked`);
  });

  test('counts the retry of an inconclusive run, as the run did', async () => {
    printed();
    const retry = join(folder, 'retry');
    mkdirSync(retry);
    renameSync(writePassingHistory(), join(retry, 'history.ndjson'));
    // It ends before the final read.
    const { experiment, mode, kafkaVersion, startedAt, outcome } = await evaluate(history(whole.slice(0, 5)));
    expect(outcome).toBe('inconclusive');
    mkdirSync(join(folder, 'first'));
    renameSync(join(folder, 'history.ndjson'), join(folder, 'first/history.ndjson'));
    const planned = { index: 0, experiment, mode, n: 1 };
    const head = { what: 'ours', startedAt, seed: 1, parallel: 1, kafkaVersion, planned: [planned] };
    const listed = { ...planned, kafkaVersion, tookMs: 1 };
    const attempts = [
      { ...listed, attempt: 1, folder: 'first', outcome },
      { ...listed, attempt: 2, folder: 'retry', outcome: 'passed' as const },
    ];
    writeFileSync(join(folder, 'suite.json'), serializeSuite(head, attempts));
    expect(await check({ dir: folder }, terminalOf())).toBe(exitStatus.passed);
  });

  test('refuses a folder without a history', async () => {
    await expect(check({ dir: folder }, terminalOf())).rejects.toThrow(UsageError);
    await expect(check({ dir: join(folder, 'none') }, terminalOf())).rejects.toThrow(UsageError);
  });
});
