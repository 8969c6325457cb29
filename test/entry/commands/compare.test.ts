import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { compare as command } from '../../../src/entry/commands/compare.ts';
import type { Request } from '../../../src/entry/commands/definitions/index.ts';
import { storeBaseline } from '../../../src/judge/analysis/gate/baseline-file.ts';
import { emptyBaseline } from '../../../src/judge/analysis/gate/read-baseline.ts';
import type { Results } from '../../../src/judge/formats/suite-json.ts';
import { folder, fourSeconds, nineSeconds, repeats } from '../../judge/analysis/compare/literal-runs.ts';
import { writeResults } from '../../judge/analysis/tradeoff/literal-sweep.ts';
import { healLate, literalResult, literalResults, literalRun } from '../../judge/literal-results.ts';
import { terminalOf } from './quiet-terminal.ts';

let place: string;
let printed: string;

beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'kafka-chaos-compare-'));
  printed = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    printed += stripVTControlCharacters(String(text));
    return true;
  });
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(place, { recursive: true });
});

function written(results: Results, name: string): string {
  const path = mkdtempSync(join(place, name));
  writeResults(path, results);
  return path;
}

type Flags = Omit<Request<'compare'>, 'base' | 'head'>;
const compare = (base: string, head: string, flags: Flags) => command({ base, head, ...flags }, terminalOf());

/** The exit status of comparing runs with these outages. */
function status(base: readonly number[], head: readonly number[], flags: Flags = {}) {
  return compare(written(folder(repeats(base)), 'base'), written(folder(repeats(head)), 'head'), flags);
}

test('reports a longer outage, and fails only with --gate', async () => {
  expect(await status(fourSeconds, nineSeconds)).toBe(0);
  expect(printed).toMatch(/writes unavailable +3\.5 s +8\.4 s .* worse\n/);
  expect(await status(fourSeconds, nineSeconds, { gate: true })).toBe(1);
});

test('passes the gate for better, equal and inconclusive results', async () => {
  expect(await status(nineSeconds, fourSeconds, { gate: true })).toBe(0);
  expect(await status(nineSeconds, nineSeconds, { gate: true })).toBe(0);
  expect(await status([6_000], [10_000], { gate: true })).toBe(0);
});

test('the gate cannot decide if HEAD has more inconclusive runs', async () => {
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const stuck = repeats(nineSeconds, { experiment: 'kill-controller', outcome: 'inconclusive' });
  const healthy = repeats(nineSeconds, { experiment: 'kill-controller' });
  const compareWith = (others: typeof stuck) =>
    compare(
      written(folder(repeats(nineSeconds), healthy), 'base'),
      written(folder(repeats(nineSeconds), others), 'head'),
      { gate: true },
    );
  expect(await compareWith(stuck)).toBe(2);
  expect(await compareWith(healthy)).toBe(0);
});

test('two modes are compared side by side, even with one run each', async () => {
  const [zk, kraft] = (['zk', 'kraft'] as const).map((mode, i) => {
    const run = literalRun(
      { mode, ...healLate(), errorDurationsMs: { CONNECTION_CLOSED: 18_000 / (i + 1) } },
      18_000 / (i + 1),
    );
    return written(literalResults([literalResult({ mode, run })]), mode);
  });
  expect(await compare(zk!, kraft!, { gate: true })).toBe(0);
  expect(printed).toMatch(
    /ZooKeeper +KRaft .*\n +writes unavailable +18\.0 s +9\.0 s .*\n +recovery .*\n +CONNECTION_CLOSED lasted +18\.0 s +9\.0 s/,
  );
});

test('repeated runs on an overloaded machine do not prove a longer outage', async () => {
  const harness = { ...literalRun().harness, processors: { busy: 0.99, stolen: 0 } };
  const busy = repeats(nineSeconds).map((each) => ({ ...each, run: { ...each.run!, harness } }));
  const [base, head] = [written(folder(repeats(fourSeconds)), 'base'), written(folder(busy), 'head')];
  expect(await compare(base, head, { gate: true, all: true })).not.toBe(1);
  expect(printed).toContain('machine overloaded');
});

test('ignores differences below the thresholds', async () => {
  const flags = { gate: true, smallestMs: 5_500 };
  expect(await status(fourSeconds, nineSeconds, flags)).toBe(0);
  expect(await status(fourSeconds, nineSeconds, { gate: true, smallestPercent: 200 })).toBe(0);
  expect(
    await status(fourSeconds, nineSeconds, { gate: true, smallestPercent: 100, smallestMs: 4_500.5 }),
  ).toBe(1);
});

test('also writes Markdown', async () => {
  const file = join(place, 'comparison.md');
  await status(fourSeconds, nineSeconds, { out: file });
  expect(readFileSync(file, 'utf8')).toContain('| ❌ worse |');
});

test('is inconclusive if the folders have no experiment in common', async () => {
  const base = written(folder(repeats([1])), 'base');
  const head = written(folder(repeats([1], { experiment: 'other' })), 'head');
  expect(await compare(base, head, { gate: true })).toBe(2);
  expect(printed).toContain('0 experiments (counted per mode), 0 comparisons: nothing to compare\n');
  expect(printed).toContain('only in BASE: kill-leader kraft\n');
});

test('refuses a file that cannot be written', async () => {
  const write = () => status([1], [1], { out: 'nowhere/at/all.md' });
  await expect(write).rejects.toThrow(/^cannot write nowhere/);
  await expect(write).rejects.toThrow(UsageError);
});

test('refuses a folder that does not exist', async () => {
  const there = written(folder(repeats([1])), 'base');
  await expect(() => compare(there, join(place, 'nowhere'), {})).rejects.toThrow(UsageError);
  await expect(() => compare(join(place, 'nowhere'), there, {})).rejects.toThrow(/there is no folder/);
});

test('refuses a folder that contains the other one', async () => {
  const there = written(folder(repeats([1])), 'base');
  for (const [base, head] of [
    [there, there],
    [place, there],
  ] as const) {
    await expect(() => compare(base, head, { gate: true })).rejects.toThrow(
      /have runs in common, .* specify two separate folders/,
    );
  }
});

describe('a night that failed, and the night after its fix', () => {
  function writeNight(name: string, outcome: 'failed' | 'passed', outageMs: number, value: string): string {
    const topics = ['a', 'b', 'c', 'd', 'e', 'f'].map((topic) => ({
      name: `topic-${topic}`,
      replicationFactor: 3,
      config: { 'min.insync.replicas': value },
      others: 0,
    }));
    const consumer = Object.fromEntries(Array.from({ length: 9 }, (_, i) => [`timeout.${i}.ms`, value]));
    const run = literalRun({ outcome, setup: { settings: { consumer }, topics } }, outageMs);
    const night = { ...literalResults([literalResult({ outcome, run })]), isGated: true };
    if (outcome === 'failed') run.safety.lost = 121;
    const path = written(night, name);
    storeBaseline(path, emptyBaseline);
    return path;
  }
  const writeNights = () =>
    [writeNight('n1', 'failed', 41_000, '1'), writeNight('n2', 'passed', 16_000, '2')] as const;

  test('are compared, with every changed setting once', async () => {
    expect(await compare(...writeNights(), {})).toBe(0);
    const text = printed.replaceAll(/\s+/g, ' ');
    expect(text).toContain('writes unavailable 41.0 s 16.0 s');
    expect(text).toContain('0 instead of 121');
    expect(text.match(/min\.insync\.replicas/g)).toHaveLength(1);
    expect(text.match(/timeout\.\d\.ms 1 -> 2/g)).toHaveLength(9);
  });

  test('give the gate no baseline', async () => {
    expect(await compare(...writeNights(), { gate: true })).toBe(2);
    expect(printed).toContain('nothing to compare');
  });

  test('are compared if the failed night is one of several', async () => {
    const nights = join(place, 'nights');
    mkdirSync(nights);
    for (const name of ['nights/1', 'nights/2']) writeNight(name, 'failed', 41_000, '1');
    for (const [i, name] of readdirSync(nights).entries()) {
      const path = join(nights, name, 'suite.json');
      const startedAt = new Date(i * 86_400_000).toISOString();
      writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), startedAt }));
    }
    expect(await compare(nights, writeNight('n3', 'passed', 16_000, '2'), {})).toBe(0);
    expect(printed).toMatch(/writes unavailable +41\.0 s +16\.0 s/);
  });

  test('get a page, which replaces an earlier one', async () => {
    const [nights, out] = [writeNights(), join(place, 'fix.html')];
    for (const flags of [{ format: 'html', out }, { out }] as const) {
      expect(await compare(...nights, flags)).toBe(0);
      expect(readFileSync(out, 'utf8')).toContain('<title>Before and after');
    }
    expect(printed).toContain(`Report  ${out}`);
  });
});
