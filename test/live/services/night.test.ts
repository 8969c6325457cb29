/** The example shop lives through several failures. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { evaluate } from '../../../src/judge/verdicts/evaluate.ts';
import { resultsFolder } from '../program.ts';
import { copyShop, expectExit } from './shop.ts';

test('a duplicate that comes during the next failure counts for the failure that caused it', async () => {
  const shop = await copyShop(
    ['worker.py', ' primary key', ''],
    ['worker.py', 'invoices.add(order)', 'invoices.last = order; $&'],
    [
      'worker.py',
      'logging.error("skipping',
      'threading.Timer(25, Invoices().add, [invoices.last]).start(); $&',
    ],
  );
  const out = resultsFolder();
  await expectExit(shop.chaos('run', 'record-is-invalid', 'broker-hangs', '--out', out), 1);
  const { results } = readResults(out);
  expect(results).toMatchObject([
    { outcome: 'failed', run: { service: { duplicated: 1 } } },
    { outcome: 'passed', run: { service: { duplicated: 0, earlierFailures: ['record-is-invalid'] } } },
  ]);
  const again = await evaluate(join(out, results[0]!.folder, 'history.ndjson.gz'));
  expect(again.service).toEqual(results[0]!.run!.service);
});
