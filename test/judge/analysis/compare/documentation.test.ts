import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runsNeeded } from '../../../../src/judge/analysis/compare/judge.ts';

const page = readFileSync(new URL('../../../../docs/guides/regressions.md', import.meta.url), 'utf8');

test('docs/guides/regressions.md lists how many runs the comparisons need', () => {
  const cells = (head: string) =>
    page
      .split('\n')
      .find((line) => line.startsWith(`| ${head}`))!
      .split(' | ')
      .slice(1)
      .map((cell) => cell.replaceAll(/[,| ]/g, ''));
  const needed = cells('runs needed').map(Number);
  for (const [i, range] of cells('comparisons in the report').entries()) {
    const [from, to = from] = range.split('–').map(Number);
    expect([runsNeeded(from!), runsNeeded(to!)]).toEqual([needed[i], needed[i]]);
    expect(runsNeeded(to! + 1)).toBe(needed[i]! + 1);
  }
});
