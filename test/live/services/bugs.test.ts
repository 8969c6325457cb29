/** The example shop with a planted bug that the corpus does not have. */
import { globSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { executeIn } from '../../../src/drivers/docker/execute.ts';
import { catchUpMessage } from '../../../src/features/service/run/participant.ts';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { docker } from '../engine.ts';
import { type Running, resultsFolder } from '../program.ts';
import { copyShop, expectExit } from './shop.ts';

test('an API that answers early is blamed for exactly the rows that PostgreSQL lacks', async () => {
  const [shop, out] = [await copyShop(['api.py', 'return results.get()', 'return True']), resultsFolder()];
  const running = shop.chaos('run', 'kafka-is-away', '--fault-for', '30s', '--no-retry', '--out', out);
  const rows = await countRowsUntilEnd(running);
  // The log of the API has this error of librdkafka.
  expect(await expectExit(running, 1)).toContain('Message timed out');

  const { causes, lost, late, duplicated } = readResults(out).results[0]!.run!.service!;
  expect(causes.map(({ kind }) => kind)).toEqual(['early-answer']);
  expect(diagnose(readResults(out)).causes.map(({ kind }) => kind)).not.toContain('service-wait');
  const counts = listAccepted(out).map((number) => rows[number] ?? 0);
  expect(counts.filter((count) => count === 0).length).toBe(lost ?? late);
  expect(counts.filter((count) => count > 1).length).toBe(duplicated);
});

/** @returns what PostgreSQL itself has counted last, by the number at the end of each id */
async function countRowsUntilEnd(running: Running): Promise<Record<number, number>> {
  const query =
    'select json_object_agg(n, c) from (select right(order_id, 8)::int n, count(*) c from invoices group by 1) t';
  await running.says(catchUpMessage);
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
