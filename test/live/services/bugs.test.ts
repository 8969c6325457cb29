/** The example shop with planted bugs that the corpus does not have, and without them. */
import { globSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { executeIn } from '../../../src/drivers/docker/execute.ts';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { docker } from '../engine.ts';
import { type Running, resultsFolder } from '../program.ts';
import { copyShop, type Edit, expectExit } from './shop.ts';

const kafkaIsAway = ['kafka-is-away', '--fault-for', '30s'];
const noKey: Edit = ['worker.py', ' primary key', ''];

const bugs: [name: string, Edit, run: string[], cause: string, printed: string][] = [
  [
    'an early answer',
    ['api.py', 'return results.get()', 'return True'],
    kafkaIsAway,
    'early-answer',
    'Message timed out',
  ],
  ['an insert that is not idempotent', noKey, ['record-arrives-twice'], 'not-idempotent', 'not idempotent'],
];

test.each(bugs)('finds %s', async (_, edit, run, cause, printed) => {
  const out = resultsFolder();
  const running = (await copyShop(edit)).chaos('run', ...run, '--no-retry', '--out', out);
  const rows = await countRowsUntilEnd(running);
  expect(await expectExit(running, 1)).toContain(printed);

  const { causes, lost, late, duplicated } = readResults(out).results[0]!.run!.service!;
  expect(causes.map(({ kind }) => kind)).toEqual([cause]);
  expect(diagnose(readResults(out)).causes.map(({ kind }) => kind)).not.toContain('service-wait');
  const counts = listAccepted(out).map((number) => rows[number] ?? 0);
  expect(counts.filter((count) => count === 0).length).toBe(lost ?? late);
  expect(counts.filter((count) => count > 1).length).toBe(duplicated);
});

test.each([
  ['essentials', ['run', '--no-retry']],
  ['a repeated record', ['run', 'record-arrives-twice', '--no-retry']],
  ['an outage of Kafka', ['run', ...kafkaIsAway, '--no-retry']],
  ['an outage of a dependency', ['run', 'dependency-is-away', '--dependency', 'db', '--no-retry']],
  ['a topic that appears late', ['run', 'topic-appears-late', '--no-retry']],
  ['a frozen instance of two', ['run', 'service-freezes', '--no-retry']],
  ['a crash with TLS', ['run', 'service-dies-before-commit', '--security', 'SASL_SSL:PLAIN', '--no-retry']],
  ['an upgrade', ['upgrade']],
])('the correct shop passes %s', { timeout: 2_700_000 }, async (_, args) => {
  await expectExit((await copyShop()).chaos(...args, '--out', resultsFolder()), 0);
});

/** @returns what PostgreSQL itself has counted last, by the number at the end of each id */
async function countRowsUntilEnd(running: Running): Promise<Record<number, number>> {
  const query =
    'select json_object_agg(n, c) from (select right(order_id, 8)::int n, count(*) c from invoices group by 1) t';
  await running.says(/waiting for the remaining output/);
  const [db] = await docker.listContainers({ filters: { name: ['kafka-chaos-.*-db-1'] } });
  let counted = '';
  while (running.process.exitCode === null) {
    const result = await executeIn(docker.getContainer(db!.Id), [
      'psql',
      '-U',
      'postgres',
      '-Atc',
      query,
    ]).catch(() => undefined);
    if (result?.exitCode === 0) counted = result.stdout;
    await sleep(2_000);
  }
  return JSON.parse(counted);
}

function listAccepted(out: string): number[] {
  const history = gunzipSync(readFileSync(globSync(`${out}/**/history.ndjson.gz`)[0]!));
  const entries = String(history)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  return entries.flatMap(({ kind, role, outcome, number }) =>
    kind === 'input' && role === 'judged' && outcome === 'ok' ? number : [],
  );
}
