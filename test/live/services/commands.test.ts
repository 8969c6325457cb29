/** Steps after the start, and inputs and results that pass through commands. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { MeasuredService } from '../../../src/features/service/measure/schema.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { getFinalResults } from '../../../src/judge/verdicts/outcomes.ts';
import { resultsFolder } from '../program.ts';
import { copyExample, copyShop, expectExit } from './shop.ts';

const readService = (out: string): MeasuredService =>
  JSON.parse(readFileSync(globSync(`${out}/**/run.json`)[0]!, 'utf8')).service;

test('Debezium publishes every row of an outbox, although Connect is killed', async () => {
  const [example, out] = [await copyExample('connect-outbox'), resultsFolder()];
  await expectExit(example.chaos('run', '--dry-run'), 0);
  await expectExit(example.chaos('run', 'service-dies-before-output', '--out', out), 0);
  const { service } = getFinalResults(readResults(out).results)[0]!.run!;
  expect(service).toMatchObject({ lost: 0, state: 'caught-up', requests: { unanswered: 0 } });
  expect(service!.inputs).toBeGreaterThan(50);
});

test('a worker that exits until its own migration has run is queried across a deployment', async () => {
  const query = `import os, sys, pg8000
db = pg8000.connect(user="postgres", host="db", password=os.environ["DATABASE_PASSWORD"])
cursor = db.cursor()
cursor.execute(sys.argv[1])
for row in cursor.fetchall() if cursor.description else []: print(row[0])
db.commit()
`;
  const shop = await copyShop(
    ['query.py', '', query],
    ['Dockerfile', 'worker.py', '$& query.py'],
    ['compose.yaml', 'python3 worker.py', `sh -c "python3 query.py 'table migrated' && exec $&"`],
  );
  const out = resultsFolder();
  const running = shop.chaos(
    ...['run', 'service-is-deployed', '--no-retry', '--max-outage', '60s', '--out', out],
    ...['--after-start', 'db: TABLE=$(echo migrated)'],
    // It takes longer than the worker lives.
    ...['--after-start', 'worker: sleep 5; python3 query.py "create table if not exists $TABLE (id int)"'],
    ...['--output-command', `worker: python3 query.py 'select order_id from invoices'`],
  );
  await expectExit(running, 0);
  expect(readService(out)).toMatchObject({ lost: 0, duplicated: 0, state: 'caught-up' });
});
