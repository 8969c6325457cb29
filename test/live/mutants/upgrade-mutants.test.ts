/**
 * A defect in the upgrade code leads to a no-go: each test changes one line of a copy of the program, and
 * rehearses an upgrade.
 */

import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { executeIn, resultsFolder } from '../program.ts';
import { readChecklist } from '../upgrades/checklist.ts';
import { upgradeMutants } from './upgrade-mutants.ts';

const root = join(import.meta.dirname, '../../..');
const copies = mkdtempSync(join(tmpdir(), 'kafka-chaos-mutants-'));
afterAll(() => rmSync(copies, { recursive: true }));

/** Copies the program, and replaces one text in it. */
function broken(file: string, text: string, instead: string): string {
  const copy = mkdtempSync(join(copies, 'copy-'));
  for (const each of ['src', 'compose', 'experiments', 'package.json', 'tsconfig.json']) {
    cpSync(join(root, each), join(copy, each), { recursive: true });
  }
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  const path = join(copy, file);
  const source = readFileSync(path, 'utf8');
  writeFileSync(
    path,
    source.replace(text, () => instead),
  );
  return copy;
}

test.each(upgradeMutants)('$mutant: no-go', async ({ file, text, instead, mode, checks }) => {
  const copy = broken(file, text, instead);
  const args = ['upgrade', '--from', '3.9.2', '--to', '4.3.1', '--mode', mode, '--no-retry'];
  const out = resultsFolder();
  const { status, stdout, stderr } = await executeIn(copy, [...args, '--out', out]);
  expect(status, stderr + stdout).toBe(1);
  expect(readChecklist(readResults(out).results.at(-1)!.run!), stdout).toMatchObject(checks);
});
