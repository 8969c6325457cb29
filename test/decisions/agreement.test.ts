/** A run has one verdict, whichever output people or programs read. */

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { gunzipSync, inflateRawSync } from 'node:zlib';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { check } from '../../src/entry/commands/check.ts';
import { report } from '../../src/entry/commands/report.ts';
import { writeUpgradeRequest } from '../../src/jobs/upgrade/model/upgrade-file.ts';
import { listMissedRisks } from '../../src/judge/formats/risks.ts';
import type { Result } from '../../src/judge/formats/suite-json.ts';
import { findSuiteFile, findSuites, readResults } from '../../src/judge/storage/read-results.ts';
import { writeResults } from '../../src/judge/storage/write-results.ts';
import { getFinalResults } from '../../src/judge/verdicts/outcomes.ts';
import { terminalOf } from '../entry/commands/quiet-terminal.ts';
import { request } from '../jobs/upgrade/checks/literal-upgrade.ts';

vi.mock('../../src/runner/experiment/load.ts', () => ({ loadAbout: async () => new Map() }));

const root = mkdtempSync(join(tmpdir(), 'kafka-chaos-agreement-'));
afterAll(() => rmSync(root, { recursive: true }));
beforeEach(() => {
  const print = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  return () => print.mockRestore();
});

for (const archive of globSync('test/compatibility/*.tar.gz')) {
  const folder = join(root, basename(archive, '.tar.gz'));
  mkdirSync(folder);
  execFileSync('tar', ['-xzf', archive, '-C', folder]);
}

const headings = {
  passed: /^(Go|Passed|No change)\b/,
  failed: /^(No-go|Failed)\b/,
  inconclusive: /^(Inconclusive|No change)\b/,
};

/** Writes all reports of stored results, and compares them. @returns the exit status */
async function expectAgreement(folder: string): Promise<number> {
  const out = mkdtempSync(join(root, 'report-'));
  const status = await report({ dir: [folder], out }, terminalOf());
  const read = (...path: string[]) => readFileSync(join(out, ...path), 'utf8');
  const find = (file: string, pattern: RegExp) => pattern.exec(read(file))![1]!;
  const listed: Result[] = JSON.parse(read('suite.json')).runs;
  const final = getFinalResults(listed);
  const count = (wanted: string) => final.filter(({ outcome }) => outcome === wanted).length;
  const errors = count('inconclusive') + count('not run');
  const worst = count('failed') > 0 ? 'failed' : errors > 0 ? 'inconclusive' : 'passed';

  expect(status).toBe({ passed: 0, failed: 1, inconclusive: 2 }[worst]);
  // Each risk is a test case of its own.
  const risks = listMissedRisks(JSON.parse(read('suite.json')).assessment).length;
  expect(find('junit.xml', /<testsuites (.*)>/)).toContain(
    `failures="${count('failed') + risks}" errors="${errors}"`,
  );
  const page = JSON.parse(
    `${inflateRawSync(Buffer.from(find('report.html', /id="data">([^<]*)/), 'base64'))}`,
  );
  expect(page.results).toMatchObject(listed.map(({ outcome }) => ({ outcome })));
  const started = listed.filter(({ outcome }) => outcome !== 'not run');
  const outcomesOfRuns = started.map((each) => JSON.parse(read(each.folder, 'run.json')).outcome);
  // The first format has "pass" and "fail", and says "unknown" for "inconclusive".
  const abbreviate = (outcome: string) => outcome.replace('unknown', 'inconclusive').slice(0, 4);
  expect(outcomesOfRuns.map(abbreviate)).toEqual(started.map(({ outcome }) => abbreviate(outcome)));

  const summary = find('summary.md', /^# .*: (.*)/);
  const decision = page.results[0].run?.decision;
  if (final.length === 1 && decision !== undefined && decision.job !== 'run') {
    expect(summary).toMatch(headings[worst]);
    expect(find('report.html', /<title>(.*)/)).toMatch(headings[worst]);
  } else {
    for (const { outcome } of final) expect(summary).toContain(`${count(outcome)} ${outcome}`);
  }
  if (existsSync(join(folder, 'upgrade.json'))) {
    expect(find('upgrade.md', /^# (.*)/)).toMatch(headings[worst]);
    expect(find('upgrade.html', /<title>(.*)/)).toMatch(headings[worst]);
  }
  rmSync(out, { recursive: true });
  return status;
}

/** All that decides which reports a suite gets, and how they show its verdict. */
function describeKind(folder: string): string {
  const path = findSuiteFile(folder)!;
  const bytes = readFileSync(path);
  const { schema, runs, assessment, ...about } = JSON.parse(
    `${path.endsWith('.gz') ? gunzipSync(bytes) : bytes}`,
  );
  const kinds = runs.map(
    ({ outcome, attempt, run }: Result) => `${outcome} ${attempt} ${run?.decision?.job}`,
  );
  return JSON.stringify([
    schema,
    runs.length === 1,
    [...new Set(kinds)].sort(),
    listMissedRisks(assessment).length > 0,
    ['sweep', 'isGated'].filter((key) => key in about),
    existsSync(join(folder, 'upgrade.json')),
  ]);
}

const getSize = (folder: string): number => statSync(findSuiteFile(folder)!).size;
const smallestOfEachKind = Map.groupBy(
  ['results/reference', 'test/decisions'].flatMap(findSuites).sort((a, b) => getSize(a) - getSize(b)),
  describeKind,
)
  .values()
  .map(([smallest]) => smallest!);

const stored = [
  ...smallestOfEachKind,
  ...findSuites(root),
  ...globSync(`${root}/*/*/run.json`).map((path) => dirname(path)),
];

test.each(stored.map((folder) => [folder.replace(root, 'test/compatibility'), folder]))(
  'all outputs agree on %s',
  async (_, folder) => {
    await expectAgreement(folder);
  },
  60_000,
);

/** Stores a real run that passed, with further facts in its header and further events at its end. */
async function storeChangedRun(folder: string, facts: object, events: object[] = []): Promise<void> {
  const text = gunzipSync(readFileSync(join(root, 'run-3/history/history.ndjson.gz'))).toString();
  const [header, ...entries] = text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  const { timeNs } = entries.findLast(({ type }) => type === 'event');
  entries.splice(-1, 0, ...events.map((event) => ({ type: 'event', timeNs, ...event })));
  const lines = [{ ...header, facts: { ...header.facts, ...facts } }, ...entries];
  const history = join(folder, 'history.ndjson');
  mkdirSync(folder, { recursive: true });
  writeFileSync(history, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  await writeResults(history);
}

test.each([0, 1])('all outputs agree on a watch whose command exited with %i', async (exitStatus) => {
  const folder = join(root, `watch-${exitStatus}`);
  await storeChangedRun(folder, {}, [
    { kind: 'change-began', command: './roll.sh', maxOutageMs: 60_000, allowed: [] },
    { kind: 'change-ended', by: 'itself', exitStatus },
  ]);
  expect(await expectAgreement(folder)).toBe(exitStatus);
});

test('the history alone decides an upgrade', async () => {
  const folder = join(root, 'upgrade');
  await storeChangedRun(folder, { upgrade: request });
  expect(readResults(folder).results[0]!.run!.decision!.checklist).toContainEqual(
    expect.objectContaining({ id: 'features', passed: false }),
  );
  expect(await expectAgreement(folder)).toBe(1);
});

test('check and report agree on an upgrade whose history has no limits', async () => {
  const [single, suite] = [join(root, 'single'), join(root, 'earlier-upgrade')];
  await storeChangedRun(join(single, 'upgrade/kraft-1'), {});
  expect(await report({ dir: [single], out: suite }, terminalOf())).toBe(0);
  writeUpgradeRequest(suite, request);
  expect(await expectAgreement(suite)).toBe(1);
  expect(await check({ dir: suite }, terminalOf())).toBe(1);
  expect(process.stdout.write).toHaveBeenLastCalledWith(expect.stringContaining('has the same numbers'));
});
