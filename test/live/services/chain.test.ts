/** The example shop with a service between its API and its worker. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { resultsFolder } from '../program.ts';
import { copyShop, expectExit } from './shop.ts';

test('each service of a chain is killed, and only the one with a bug is blamed', async () => {
  const shop = await copyShop(
    ['pricing.py', '', readFileSync(join(import.meta.dirname, 'pricing.py'), 'utf8')],
    ['Dockerfile', 'worker.py', 'worker.py pricing.py'],
    ['compose.yaml', '  db:\n', '  pricing:\n    <<: *app\n    command: python3 pricing.py\n\n$&'],
    ['worker.py', '["orders"]', '["priced"]'],
    ['kafka-chaos.yaml', 'service: worker', 'service: [pricing, worker]'],
  );
  const out = resultsFolder();
  const running = shop.chaos('run', 'service-dies-before-output', '--no-retry', '--out', out);
  const printed = await expectExit(running, 1);

  const byName = Object.fromEntries(readResults(out).results.map(({ experiment, run }) => [experiment, run]));
  expect(byName, printed).toMatchObject({
    'service-dies-before-output@pricing': { outcome: 'failed', service: { chain: { damagedBy: 1 } } },
    'service-dies-before-output@worker': { outcome: 'passed' },
  });
  const { hops } = byName['service-dies-before-output@pricing']!.service!.chain!;
  expect(hops[1]).toMatchObject({ service: 'pricing', from: 'orders', to: 'priced' });
});
