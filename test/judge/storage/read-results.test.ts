import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { report } from '../../../src/entry/commands/report.ts';
import { runFolder } from '../../../src/judge/formats/run-folder.ts';
import { serializeRun } from '../../../src/judge/formats/run-json.ts';
import { type Result, type Results, serializeSuite } from '../../../src/judge/formats/suite-json.ts';
import { addTimeline, mergeResults, readResults } from '../../../src/judge/storage/read-results.ts';
import { getSuiteOutcome } from '../../../src/judge/verdicts/outcomes.ts';
import { terminalOf } from '../../entry/commands/quiet-terminal.ts';
import { literalResult, literalResults } from '../literal-results.ts';
import '../../with-extensions.ts';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'kafka-chaos-results-'));
});
afterEach(() => rmSync(root, { recursive: true }));

const names = ['kill-leader', 'none', 'two-followers-cut'];
const whole = literalResults(
  names.flatMap((experiment, i) =>
    (['zk', 'kraft'] as const).map((mode, j) => literalResult({ index: 2 * i + j, experiment, mode })),
  ),
);

/** The same results, one day later. */
const tuesday: Results = {
  ...whole,
  results: whole.results.map((each) => ({
    ...each,
    run: { ...each.run!, startedAt: new Date(Date.parse(each.run!.startedAt) + 86_400_000).toISOString() },
  })),
};

/** Writes results like a suite. The runs in `left` are planned but did not start. */
function writeSuite(name: string, results: Results, left: Results['results'] = []): string {
  const folder = join(root, name);
  mkdirSync(folder);
  const { results: all, ...about } = results;
  const planned = [...all, ...left].map(({ index, experiment, mode, n }) => ({ index, experiment, mode, n }));
  const head = { ...about, kafkaVersion: '3.9.2', planned };
  writeFileSync(join(folder, 'suite.json'), serializeSuite(head, all));
  for (const { folder: run, ...result } of all) {
    if (result.run === undefined) continue;
    mkdirSync(join(folder, run), { recursive: true });
    writeFileSync(join(folder, run, 'run.json'), serializeRun(result.run));
  }
  return folder;
}

const shard = (index: number): Results => ({
  ...whole,
  seed: index,
  shard: { index, of: 2 },
  results: whole.results.filter((result) => result.index % 2 === index - 1),
});

describe('results in a folder', () => {
  test('are read as they were written', () => {
    expect(readResults(writeSuite('all', whole))).toEqual(whole);
  });

  test('come from all suites below it, and from single runs', () => {
    const all = join(root, 'all');
    mkdirSync(all);
    const swept = whole.results.slice(0, 2).map((result) => ({ ...result, set: ['broker:a=1'] }));
    writeSuite('all/study', { ...whole, what: 'study', results: swept });
    writeSuite('all/night', { ...whole, what: 'night', results: whole.results.slice(2, 3) });
    const lone = whole.results[3]!;
    mkdirSync(join(all, 'by-hand'));
    writeFileSync(join(all, 'by-hand', 'run.json'), serializeRun(lone.run!));

    const { what, results, sweep } = readResults(all);
    expect(what).toBe('all');
    expect(sweep).toBeUndefined();
    expect(results.map(({ index, experiment, set }) => [index, experiment, set])).toEqual([
      [2, whole.results[2]!.experiment, undefined],
      [3, whole.results[0]!.experiment, ['broker:a=1']],
      [4, whole.results[1]!.experiment, ['broker:a=1']],
      [5, lone.experiment, undefined],
    ]);
    expect(results[3]!.run).toEqual(lone.run);
    expect(results[1]!.folder).toBe(join('study', whole.results[0]!.folder));
  });

  test('include runs that did not start because the program was killed', () => {
    const [first, ...left] = whole.results;
    const read = readResults(writeSuite('half', { ...whole, results: [first!] }, left));
    expect(read.results.map(({ outcome }) => outcome)).toEqual(['passed', ...left.map(() => 'not run')]);
    expect(read.results[1]!.reason).toBe('the suite was interrupted before this run');
  });

  test('include the run in which the program was killed, also if it had just ended', () => {
    const [first, second, third, ...left] = whole.results;
    const folder = writeSuite('half', { ...whole, results: [first!] }, [second!, third!, ...left]);
    const folderOf = (result: Result) => {
      const path = join(folder, runFolder(result, result.kafkaVersion, 1));
      mkdirSync(path, { recursive: true });
      return path;
    };
    writeFileSync(join(folderOf(second!), 'run.json'), serializeRun(second!.run!));
    writeFileSync(join(folderOf(third!), 'history.ndjson'), '{');
    writeFileSync(join(folderOf(left[0]!), 'history.ndjson'), '');
    const { results } = readResults(folder);
    expect(results[1]).toMatchObject({ outcome: second!.outcome, run: second!.run });
    expect(results[2]!.reason).toMatch(/^the suite was interrupted during this run; run "check" on/);
    // Its cluster had not booted yet.
    expect(results[3]!.reason).toBe('the suite was interrupted during this run');
  });

  test('are found without a suite.json', () => {
    const folder = writeSuite('all', whole);
    rmSync(join(folder, 'suite.json'));
    const read = readResults(folder).results;
    expect(read.map(({ experiment, mode }) => `${experiment} ${mode}`).toSorted()).toEqual(
      whole.results.map(({ experiment, mode }) => `${experiment} ${mode}`).toSorted(),
    );
  });

  test.each<[string, (folder: string) => void, RegExp]>([
    ['no folder', (folder) => rmSync(folder, { recursive: true }), /there is no folder/],
    ['nothing in it', (folder) => rmSync(join(folder, 'suite.json')), /contains no results/],
    [
      'half a suite.json',
      (folder) => writeFileSync(join(folder, 'suite.json'), '{"schema"'),
      /cannot be read/,
    ],
    [
      'a suite.json of another version',
      (folder) => writeFileSync(join(folder, 'suite.json'), '{"schema":"kafka-chaos/suite/1"}'),
      /suite\.json is damaged, or was written by an incompatible version: schema/,
    ],
  ])('with %s are rejected with a reason', (_, damage, message) => {
    const folder = writeSuite('all', { ...whole, results: [] });
    damage(folder);
    expect(() => readResults(folder)).toThrow(UsageError);
    expect(() => readResults(folder)).toThrow(message);
  });

  test('are found by the folder; the error for a file names it', () => {
    const folder = writeSuite('all', whole);
    const file = join(folder, whole.results[0]!.folder, 'run.json');
    expect(() => readResults(file)).toThrow(
      `run.json is a file; specify its folder instead: ${dirname(file)}`,
    );
  });

  test('are rejected if a run.json is missing', () => {
    const folder = writeSuite('all', whole);
    rmSync(join(folder, whole.results[0]!.folder, 'run.json'));
    expect(() => readResults(folder)).toThrow(/run\.json cannot be read/);
  });
});

test('a packed suite is read like its folders, and unpacked by a report', async () => {
  const folder = writeSuite('packed', { ...whole, results: [] });
  const suite = JSON.parse(text(folder, 'suite.json'));
  rmSync(join(folder, 'suite.json'));
  writeFileSync(
    join(folder, 'suite.json.gz'),
    gzipSync(JSON.stringify({ ...suite, planned: [], runs: whole.results })),
  );
  expect(readResults(folder)).toEqual(whole);
  expect(readResults(root).results).toHaveLength(whole.results.length);

  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const unpacked = join(root, 'unpacked');
  expect(await report({ dir: [folder], out: unpacked }, terminalOf())).toBe(0);
  vi.restoreAllMocks();
  expect(existsSync(join(unpacked, whole.results[0]!.folder, 'run.json'))).toBe(true);
  expect(readResults(unpacked)).toEqual(whole);
});

test('a run needs little memory, although it has the whole configuration', () => {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  const settings = Object.fromEntries(
    Array.from({ length: 350 }, (_, i) => [`some.setting.${i}.name`, `value of setting ${i}`]),
  );
  const [first] = whole.results;
  const ofRun = (n: number) => {
    const addresses = { 'advertised.listeners': `CLIENT://127.0.0.1:${30_000 + n}`, 'broker.rack': null };
    return {
      'broker-1': { ...settings, ...addresses },
      'broker-2': { ...settings, 'some.setting.7.name': `${n}` },
    };
  };
  const count = 100;
  const startedAt = (n: number) => new Date(n).toISOString();
  const results = Array.from({ length: count }, (_, n) => {
    const cluster = { ...first!.run!.cluster, effectiveConfig: ofRun(n) };
    const run = { ...first!.run!, startedAt: startedAt(n), cluster };
    return { ...first!, index: n, folder: `run-${n}`, run };
  });
  const folder = writeSuite('thousands', { ...whole, results });
  readResults(folder);
  collectGarbage();
  const before = process.memoryUsage().heapUsed;
  const read = readResults(folder).results;
  collectGarbage();
  expect((process.memoryUsage().heapUsed - before) / count).toBeLessThan(10_000);
  expect(read.map(({ run }) => run!.cluster.effectiveConfig)).toEqual(results.map((_, n) => ofRun(n)));
});

describe('a run that cannot be read', () => {
  const damaged = (...files: string[]) => {
    const folder = writeSuite('damaged', whole);
    for (const file of files) writeFileSync(join(folder, file), '{');
    return folder;
  };
  const [first, ...others] = whole.results;

  test('is rejected, or counts as not run while all others are read', () => {
    const folder = damaged(`${first!.folder}/run.json`);
    expect(() => readResults(folder)).toThrow(/run\.json cannot be read/);
    const { results } = readResults(folder, 'not run');
    expect(results[0]).toMatchObject({ outcome: 'not run', reason: expect.stringMatching(/cannot be read/) });
    expect(results[0]!.run).toBeUndefined();
    expect(results.slice(1)).toEqual(others);
  });

  test('is reported without its timeline if only that is damaged, and a note says why', () => {
    const folder = damaged(`${first!.folder}/timeline.json`);
    const [result] = readResults(folder).results;
    const { run, timeline } = addTimeline(folder, result!);
    expect(timeline).toBeUndefined();
    expect(run!.harness.notes.at(-1)!.what).toMatch(/timeline\.json cannot be read/);
  });

  test('is rejected if no run can be read', () => {
    const all = whole.results.flatMap(({ folder, run }) => (run === undefined ? [] : [`${folder}/run.json`]));
    const folder = damaged(...all);
    expect(() => readResults(folder, 'not run')).toThrow(/run\.json cannot be read/);
  });
});

describe('shards', () => {
  test('merge to the whole suite, in any order', () => {
    const read = [2, 1].map((index) => readResults(writeSuite(`shard-${index}`, shard(index))));
    expect(mergeResults(read)).toEqual({ ...whole, seed: 2 });
  });

  test('give the same reports as the whole suite', async () => {
    const silence = process.stdout.write;
    process.stdout.write = () => true;
    try {
      const folders = [1, 2].map((index) =>
        writeSuite(`shard-${index}`, { ...shard(index), seed: whole.seed }),
      );
      const [all, merged] = [writeSuite('all', whole), join(root, 'merged')];
      expect(await report({ dir: [all] }, terminalOf())).toBe(0);
      expect(await report({ dir: folders, out: merged }, terminalOf())).toBe(0);
      for (const file of ['summary.md', 'junit.xml', 'report.html']) {
        expect(text(merged, file), file).toBe(text(all, file));
      }
      expect(readResults(merged)).toEqual(whole);
    } finally {
      process.stdout.write = silence;
    }
  });

  test('are rejected if they have a run in common', () => {
    const again: Results = { ...shard(1), shard: { index: 2, of: 2 } };
    expect(() => mergeResults([shard(1), again])).toThrow(
      /run 1 of kill-leader in zk appears in two of the folders, so they are not shards of the same suite/,
    );
  });

  test('count as not run if they are missing', () => {
    const merged = mergeResults([{ ...shard(1), shard: { index: 1, of: 3 } }]);
    const missing = merged.results.filter(({ outcome }) => outcome === 'not run');
    expect(merged.results).toHaveLength(5);
    expect(missing.map(({ experiment, reason }) => [experiment, reason])).toEqual([
      ['shard-2-of-3', 'the results of shard 2 of 3 are missing'],
      ['shard-3-of-3', 'the results of shard 3 of 3 are missing'],
    ]);
    expect(getSuiteOutcome(merged.results)).toBe('inconclusive');
  });

  test('are different from two suites, which are put one after the other', () => {
    const merged = mergeResults([whole, { ...tuesday, what: 'suite smoke' }]);
    expect(merged.what).toBe('suite nightly, suite smoke');
    expect(merged.results.map(({ index }) => index)).toEqual(Array.from({ length: 12 }, (_, i) => i));
  });
});

test('two merged suites keep all their runs, even if the folders have the same names', async () => {
  const silence = process.stdout.write;
  process.stdout.write = () => true;
  try {
    const folders = [writeSuite('monday', whole), writeSuite('tuesday', tuesday)];
    const out = join(root, 'both');
    await report({ dir: folders, out }, terminalOf());
    expect(readResults(out).results.map(getFolder)).toEqual(
      ['1-monday/', '2-tuesday/'].flatMap((night) => whole.results.map((each) => night + each.folder)),
    );
  } finally {
    process.stdout.write = silence;
  }
});

test('a run counts once, even if the folder also contains merged results', async () => {
  const silence = process.stdout.write;
  process.stdout.write = () => true;
  try {
    const nights = join(root, 'nights');
    mkdirSync(nights);
    const folders = [writeSuite('nights/monday', whole), writeSuite('nights/tuesday', tuesday)];
    await report({ dir: folders, out: join(nights, 'both') }, terminalOf());
    expect(readResults(nights).results).toHaveLength(12);
    expect(mergeResults([readResults(nights), readResults(folders[0]!)]).results).toHaveLength(12);
  } finally {
    process.stdout.write = silence;
  }
});

test('runs that did not start do not change the folders of others', async () => {
  const silence = process.stdout.write;
  process.stdout.write = () => true;
  try {
    const [first, ...left] = whole.results;
    const folder = writeSuite('killed', { ...whole, results: [first!] }, left);
    const out = join(root, 'again');
    expect(await report({ dir: [folder], out }, terminalOf())).toBe(2);
    expect(readResults(out).results[0]!.folder).toBe(first!.folder);
  } finally {
    process.stdout.write = silence;
  }
});

const getFolder = ({ folder }: Result) => folder;

function text(folder: string, file: string): string {
  return readFileSync(join(folder, file), 'utf8');
}
