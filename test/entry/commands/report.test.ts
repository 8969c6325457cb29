import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../../src/base/errors.ts';
import { report } from '../../../src/entry/commands/report.ts';
import { writeResults } from '../../judge/analysis/tradeoff/literal-sweep.ts';
import { literalResult, literalResults } from '../../judge/literal-results.ts';
import { terminalOf } from './quiet-terminal.ts';

vi.mock('../../../src/runner/experiment/load.ts', () => ({ loadAbout: async () => new Map() }));

let place: string;
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'kafka-chaos-report-'));
});
afterEach(() => rmSync(place, { recursive: true }));

test('says in one sentence that a report cannot be written', async () => {
  writeResults(place, literalResults([literalResult()]));
  mkdirSync(join(place, 'summary.md'));
  const written = report({ dir: [place] }, terminalOf());
  await expect(written).rejects.toThrow(EnvironmentError);
  await expect(written).rejects.toThrow(`cannot write ${place}/summary.md: illegal operation on a directory`);
});

test('overwrites no report of another program in a folder that only has results below it', async () => {
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  writeResults(join(place, 'monday'), literalResults([literalResult()]));
  writeFileSync(join(place, 'junit.xml'), 'ours');
  await expect(report({ dir: [place] }, terminalOf())).rejects.toThrow('junit.xml already exists');
  expect(readFileSync(join(place, 'junit.xml'), 'utf8')).toBe('ours');
  rmSync(join(place, 'junit.xml'));
  for (const _ of ['writes', 'replaces']) expect(await report({ dir: [place] }, terminalOf())).toBe(0);
});

test.each([true, false])('mentions the patch only if the folder has it: %s', async (hasPatch) => {
  using write = vi.spyOn(process.stdout, 'write').mockClear().mockReturnValue(true);
  const [source, out] = [join(place, 'source'), join(place, 'out')];
  const patched = [{ path: 'topics.txt', isCopy: false, covers: [] }];
  writeResults(source, { ...literalResults([literalResult()]), patched });
  if (hasPatch) writeFileSync(join(source, 'changes.patch'), '');
  await report({ dir: [source], out }, terminalOf());
  expect(write.mock.calls.join().includes('git apply')).toBe(hasPatch);
});

test('a copy that broke off does not pass', async () => {
  using _ = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const [source, out] = [join(place, 'source'), join(place, 'out')];
  const runs = [0, 1].map((index) => ({ ...literalResult(), index, n: index + 1 }));
  writeResults(source, literalResults(runs));
  symlinkSync('nowhere', join(source, 'run-1', 'a.log'));
  await expect(report({ dir: [source], out }, terminalOf())).rejects.toThrow('cannot be written');
  rmSync(join(out, 'run-1'), { recursive: true });
  expect(await report({ dir: [out] }, terminalOf())).toBe(2);
});

test('a copy that lacks a file does not pass', async () => {
  using _ = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const source = join(place, 'source');
  writeResults(source, literalResults([literalResult()]));
  writeFileSync(join(source, 'run-0', 'history.ndjson.gz'), 'no archive');
  expect(await report({ dir: [source], out: join(place, 'out') }, terminalOf())).toBe(2);
});

test('reports the missing shards if only one is combined', async () => {
  vi.spyOn(process.stdout, 'write').mockImplementation(() => true);
  const shard = { ...literalResults([literalResult()]), shard: { index: 1, of: 2 } };
  // As CI unpacks it: the folder that was uploaded, in one of its own.
  const unpacked = join(place, 'shards', 'shard-1');
  mkdirSync(unpacked, { recursive: true });
  writeResults(unpacked, shard);
  for (const folder of [unpacked, join(place, 'shards')]) {
    const out = join(place, `whole-${folder.length}`);
    expect(await report({ dir: [folder], out }, terminalOf())).toBe(2);
    expect(readFileSync(join(out, 'summary.md'), 'utf8')).toContain(
      'the results of shard 2 of 2 are missing',
    );
  }
  // Its own pages are those of a shard.
  expect(await report({ dir: [unpacked] }, terminalOf())).toBe(0);
  vi.restoreAllMocks();
});

test('all reports of an upgrade have its verdict, although the run itself passed', async () => {
  vi.spyOn(process.stdout, 'write').mockImplementation(() => true);
  cpSync('results/reference/upgrade', place, { recursive: true });
  const read = (name: string) => readFileSync(join(place, name), 'utf8');
  const request = { ...JSON.parse(read('upgrade.json')), maxOutageMs: 1, maxGroupWaitMs: 1 };
  writeFileSync(join(place, 'upgrade.json'), JSON.stringify(request));
  expect(await report({ dir: [place] }, terminalOf())).toBe(1);
  expect(read('summary.md')).toMatch(/^# .*: No-go\n/);
  for (const name of ['report.html', 'upgrade.html']) expect(read(name)).toContain('<title>No-go');
  vi.restoreAllMocks();
});

test('writes the documents of an upgrade again', async () => {
  vi.spyOn(process.stdout, 'write').mockImplementation(() => true);
  const out = join(place, 'upgrade');
  expect(await report({ dir: ['results/reference/upgrade'], out }, terminalOf())).toBe(0);
  expect(readFileSync(join(out, 'upgrade.md'), 'utf8')).toMatch(
    /^# Go, .*No acknowledged record was lost.*A kafkajs consumer group received no records for 33.4 to 35.9 s/s,
  );
  vi.restoreAllMocks();
});
