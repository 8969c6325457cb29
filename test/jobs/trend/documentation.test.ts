/** Runs the examples of docs/guides/regressions.md. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ask, ingestAll, resultsOf, writeNight } from './nights.ts';

const documentation = readFileSync(join(import.meta.dirname, '../../../docs/guides/regressions.md'), 'utf8');
let root: string;
let file: string;
beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'kafka-chaos-trend-'));
  file = join(root, 'trend.duckdb');
  for (let day = 1; day <= 9; day++) {
    const set = ['topic:min.insync.replicas=1'];
    const lossy = resultsOf(day, [{}])[0]!.run!.safety;
    writeNight(
      join(root, `${day}`),
      day,
      resultsOf(day, [
        { longestMs: day * 1000 },
        { longestMs: 500, mode: 'zk' },
        { outcome: 'failed', run: { safety: { ...lossy, lost: 3 } } },
        { set },
      ]),
    );
  }
  await ingestAll(root, file);
});
afterAll(() => rmSync(root, { recursive: true }));

const queries = [...documentation.matchAll(/\n```sql\n(.*?)```/gs)].map(([, sql]) => sql!);

test('docs/guides/regressions.md has queries', () => {
  expect(queries.length).toBeGreaterThan(2);
});

test.each(queries.keys().toArray())('query %s returns rows', async (i) => {
  const sql = queries[i]!.replace("'recovery.csv'", `'${join(root, 'recovery.csv')}'`);
  expect((await ask(file, sql)).length).toBeGreaterThan(0);
});

test('docs/guides/regressions.md lists the columns of every table and view', async () => {
  const columns = await ask(
    file,
    "SELECT table_name, list(column_name ORDER BY column_index) FROM duckdb_columns() WHERE NOT internal AND table_name NOT IN ('suites', 'identities', 'labels', 'kafka_chaos') GROUP BY 1",
  );
  expect(columns).toHaveLength(4);
  for (const [name, own] of columns as [string, string[]][]) {
    const row = documentation.split('\n').find((line) => line.startsWith(`| \`${name}\` |`));
    const documented = [
      ...row!
        .split('|')[3]!
        .replaceAll(/\(.*?\)/g, '')
        .matchAll(/`(\w+)`/g),
    ].map(([, column]) => column);
    expect([...documented].sort()).toEqual((name === 'run_measures' ? ['measures'] : [...own]).sort());
  }
});
