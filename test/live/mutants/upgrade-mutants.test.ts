/**
 * A defect in the upgrade code leads to a no-go: each test changes one line of a copy of the program, and
 * rehearses an upgrade.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { executeIn, resultsFolder } from '../program.ts';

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
  expect(source.split(text), `${file} has the text once`).toHaveLength(2);
  writeFileSync(
    path,
    source.replace(text, () => instead),
  );
  return copy;
}

test.each([
  {
    mutant: 'a restart without waiting for the ISR',
    file: 'src/jobs/upgrade/run/rolling-restart.ts',
    // Without waiting for the node either, because it may be in sync before the next check.
    text: 'await cluster.replacement.exchange(node, change);',
    instead:
      "await cluster.replacement.exchange(node, change); context.recordAction({ ...action, node: node.name, detail: '' }); return;",
    mode: 'kraft-combined',
    reason: /Replicas were out of sync after/,
  },
  {
    mutant: 'a skipped broker',
    file: 'src/jobs/upgrade/run/rolling-restart.ts',
    text: 'for (const node of order) {',
    instead: 'for (const node of order.slice(1)) {',
    mode: 'kraft-combined',
    reason: /node-\d/,
  },
  {
    mutant: 'features upgraded too early',
    // Not in the plan, because the verdict compares the executed steps with that plan.
    file: 'src/jobs/upgrade/rehearsal/rehearsal-method.ts',
    text: '...steps.slice(preparation.length)',
    instead: "{ do: 'finalize' }, ...steps.slice(preparation.length)",
    mode: 'kraft',
    reason: /feature/,
  },
])('$mutant: no-go', async ({ file, text, instead, mode, reason }) => {
  const copy = broken(file, text, instead);
  const args = ['upgrade', '--from', '3.9.2', '--to', '4.3.1', '--mode', mode, '--no-retry'];
  const { status, stdout, stderr } = await executeIn(copy, [...args, '--out', resultsFolder()]);
  const [headline] = /^No-go, [\s\S]*?(?=\n\n)/m.exec(stdout) ?? [stdout + stderr];
  expect(headline).toMatch(/^No-go, /);
  expect(headline.replaceAll(/\s+/g, ' ')).toMatch(reason);
  expect(status).toBe(1);
});
