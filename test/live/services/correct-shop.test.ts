/** The unchanged example shop meets the faults that no repeatable case of the corpus has. */
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { resultsFolder } from '../program.ts';
import { copyShop, expectExit } from './shop.ts';

test.each<[string[], string[]]>([
  [['all-brokers-crash', 'store-hangs'], []],
  [['topic-appears-late'], []],
  [
    ['record-arrives-twice', 'service-dies-before-commit'],
    ['--security', 'SASL_SSL:PLAIN'],
  ],
])('the shop passes %j with %j', async (experiments, options) => {
  const [shop, out] = [await copyShop(), resultsFolder()];
  await expectExit(shop.chaos('run', ...experiments, ...options, '--no-retry', '--out', out), 0);
  expect(readResults(out).results).toMatchObject(experiments.map(() => ({ run: { service: { lost: 0 } } })));
});

test('the shop passes an upgrade', async () => {
  await expectExit((await copyShop()).chaos('upgrade', '--out', resultsFolder()), 0);
});

test('the whole night of the shop can start', async () => {
  await expectExit((await copyShop()).chaos('run', '--dry-run'), 0);
});
