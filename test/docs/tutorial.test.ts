/** The README and the tutorial show real outputs. test/live/tutorial.test.ts follows the tutorial. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { isSingleExperiment } from '../../src/judge/verdicts/outcomes.ts';
import { answerNight } from '../../src/reports/objectives/answer.ts';
import { formatAnswer } from '../../src/reports/objectives/text.ts';
import { formatResults } from '../../src/reports/terminal.ts';
import { read, root } from './pages.ts';

const readme = read('README.md');
const tutorial = read('docs/getting-started.md');

const readStored = (folder: string) => readResults(join(root, 'results/reference', folder));

/** Returns the first fenced code block that begins with `start`. */
const findBlock = (page: string, start: string): string =>
  page.split(/^```\w*\n/m).find((block) => block.startsWith(start))!;

/** In an excerpt, a line with "…" stands for the lines that are left out. */
function expectExcerpt(output: string, excerpt: string): void {
  for (const part of excerpt.split(/^ *…\n/m)) expect(output).toContain(part);
}

test('the first output in the README is that of the stored runs', () => {
  const excerpt = readme.split(/^```\n/m)[1]!;
  expect(excerpt).toContain('✓ kill-leader');
  expectExcerpt(formatResults(readStored('core').results), excerpt);
});

test('the durations in the README are those of the stored runs', () => {
  const sumMs = (folder: string) => readStored(folder).results.reduce((sum, each) => sum + each.tookMs, 0);
  expect(readme).toContain(`take about ${Math.round(sumMs('kill-leader') / 10_000) * 10} seconds`);
  expect(readme).toContain(`the suite about ${Math.round(sumMs('core') / 60_000)} minutes`);
});

test.each([
  ['README', 'track-record/platformatic-196/2', findBlock(readme, '✗ service-is-deployed')],
  ['README', 'teams/shop/red', findBlock(readme, '✗ 5 of')],
  ['tutorial', 'tutorial', findBlock(tutorial, '✗ service-dies')],
  ['tutorial', 'teams/shop/red', findBlock(tutorial, '✗ 5 of')],
])('the %s quotes the answer of %s', (_, folder, excerpt) => {
  const stored = readStored(folder);
  const answer = answerNight(stored)!;
  const summaries = isSingleExperiment(stored) ? formatResults(stored.results, answer) : '';
  expectExcerpt(summaries + formatAnswer(answer, '', stored.results), excerpt);
});

test('the README has the figures of the track record', () => {
  const record = read('docs/reference/track-record.md');
  for (const figure of [/finds \d+ public bugs in \d+ libraries/, /found \d+ of these \d+ at the first try/])
    expect(readme.replaceAll('\n', ' ')).toContain(figure.exec(record)![0]);
});

test("the project file in the README is part of the shop's", () => {
  const shop = parse(read('docs/examples/teams/shop/kafka-chaos.yaml'));
  expect(shop).toMatchObject(parse(findBlock(readme, 'kafka:')));
});

test("the project file in the tutorial is the example's", () => {
  expect(findBlock(tutorial, 'kafka:')).toBe(read('docs/examples/tutorial/kafka-chaos.yaml'));
});
