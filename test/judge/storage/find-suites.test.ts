import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findSuites } from '../../../src/judge/storage/read-results.ts';

const listRun = (folder: string): string => JSON.stringify({ runs: [{ experiment: 'kill-leader', folder }] });

test.each([
  ['has runs of its own', listRun('kill-leader/kraft-1'), 'shard-1'],
  ['lists the runs of that suite', listRun('kill-leader/kill-leader/kraft-1'), 'kill-leader'],
  ['is damaged', '{"runs": 1}', 'kill-leader'],
])('a suite is found inside of one that %s', (_, outer, name) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-suites-'));
  const inner = join(folder.path, name);
  mkdirSync(inner);
  writeFileSync(join(folder.path, 'suite.json'), outer);
  writeFileSync(join(inner, 'suite.json'), listRun('kill-leader/kraft-1'));
  expect(findSuites(folder.path)).toEqual([folder.path, inner]);
});
