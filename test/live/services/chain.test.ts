/** The example shop with a service between its API and its worker. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { resultsFolder } from '../program.ts';
import { copyShop, expectExit } from './shop.ts';

test('each service of a chain is blamed for its own bug, whichever service the fault hits', async () => {
  const shop = await copyShop(
    ['pricing.py', '', readFileSync(join(import.meta.dirname, 'pricing.py'), 'utf8')],
    ['Dockerfile', 'worker.py', 'worker.py pricing.py'],
    ['compose.yaml', '  db:\n', '  pricing:\n    <<: *app\n    command: python3 pricing.py\n\n$&'],
    ['worker.py', '["orders"]', '["priced"]'],
    ['worker.py', 'time.sleep(1)', 'return'],
    // With a timeout, it would also skip an order while the store is frozen.
    ['worker.py', ', timeout=5', ''],
    ['kafka-chaos.yaml', 'service: worker', 'service: [pricing, worker]'],
  );
  const out = resultsFolder();
  const experiments = ['service-dies-before-output', 'store-is-away@pricing'];
  const printed = await expectExit(shop.chaos('run', ...experiments, '--no-retry', '--out', out), 1);

  const byName = Object.fromEntries(readResults(out).results.map(({ experiment, run }) => [experiment, run]));
  expect(byName, printed).toMatchObject({
    'service-dies-before-output@pricing': { outcome: 'failed', service: { chain: { damagedBy: 1 } } },
    'service-dies-before-output@worker': { outcome: 'passed' },
    'store-is-away@pricing': { outcome: 'failed', service: { chain: { damagedBy: 2 } } },
  });
  expect(printed).toMatch(/pricing: .* lost between orders and priced \(pricing\)/);
  expect(printed).toMatch(
    /worker: Do not skip a record after a failed write.* lost between priced and the store/,
  );
});
