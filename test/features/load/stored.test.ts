import { expect, test } from 'vitest';
import { summarizeLoad } from '../../../src/features/load/summary.ts';
import { select } from '../../findings/stored-runs.ts';

function findOverloadRow(folder: string, experiment: string): string {
  const run = select(`load/${folder}`, experiment)[0]!;
  return summarizeLoad(run.load!, run)
    .records!.find(({ id }) => id === 'load-overload')!
    .texts.join();
}

test('the summary of a stored run says whether two brokers could carry the load', () => {
  expect(findOverloadRow('overload', 'broker-dies-at-80-percent')).toMatch(
    /the brokers could not carry the load: for .* only 3.3 MB\/s of 4 MB\/s \(expected\)/,
  );
  expect(findOverloadRow('catch-up-30', 'broker-dies-at-50-percent')).toBe('');
});
