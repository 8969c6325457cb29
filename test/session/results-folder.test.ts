import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '../../src/base/errors.ts';
import { createResultsFolder, lockResultsFolder } from '../../src/session/results-folder.ts';

let place: string;
/** Where results go without --out. */
const standard = vi.hoisted(() => ({ folder: '' }));
vi.mock('../../src/base/installation.ts', () => ({
  get resultsFolder() {
    return standard.folder;
  },
}));
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'kafka-chaos-results-'));
  standard.folder = join(place, 'results');
});
afterEach(() => rmSync(place, { recursive: true }));

const create = (requested: string | undefined) =>
  createResultsFolder(requested, 'test', new Date('2026-11-24T10:15:00Z'));

test('locks a folder for one program, also under another name', async () => {
  const other = `${place}-link`;
  symlinkSync(place, other);
  try {
    {
      using mine = await create(place);
      expect(mine.path).toBe(place);
      await expect(create(place)).rejects.toThrow(
        new UsageError(
          `another kafka-chaos process is writing to ${place}; wait for that process to finish, or choose another folder`,
        ),
      );
      await expect(lockResultsFolder(other)).rejects.toThrow(UsageError);
    }
    using again = await create(other);
    expect(again.path).toBe(other);
  } finally {
    rmSync(other);
  }
});

test('cuts a name that is too long, and keeps it unique', async () => {
  const many = (last: string) =>
    [...Array.from({ length: 20 }, (_, i) => `experiment-number-${i}`), last].join('-');
  const made: string[] = [];
  for (const last of ['one', 'two']) {
    using folder = await createResultsFolder(undefined, many(last), new Date('2026-11-24T10:15:00Z'));
    made.push(folder.path);
  }
  expect(new Set(made).size).toBe(2);
  for (const path of made) {
    expect(basename(path)).toMatch(/^20261124T101500Z-experiment-number-0-/);
    expect(basename(path).length).toBeLessThanOrEqual(140);
  }
});

test('refuses a folder that is not empty, unless a sweep resumes in it', async () => {
  writeFileSync(join(place, 'suite.json'), '{}');
  await expect(create(place)).rejects.toThrow(/is not empty/);
  using held = await lockResultsFolder(place);
  expect(held.path).toBe(place);
});

test('creates two folders for two suites that begin in the same second', async () => {
  using one = await create(undefined);
  using two = await create(undefined);
  expect(one.path).toMatch(/20261124T101500Z-test$/);
  expect(two.path).toBe(`${one.path}-2`);
});
