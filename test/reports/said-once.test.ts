/** The verdict, the loss and the remedy of one failed run each appear once. */
import { expect, test } from 'vitest';
import { pageData } from '../../src/reports/html/page-data.ts';
import { answerNight } from '../../src/reports/objectives/answer.ts';
import { formatAnswer } from '../../src/reports/objectives/text.ts';
import { formatResults } from '../../src/reports/terminal.ts';
import { readReference } from './team-nights.ts';

test.each([
  [
    'track-record/franz-go-57/1',
    ['lost 1 of 251', 'the lost input was sent', 'Commit only after', 'First lost'],
  ],
  ['track-record/platformatic-196/2', ['lost 3 of 284', 'the lost inputs were all sent', 'First lost']],
])('the terminal says each thing of %s once', (folder, things) => {
  const suite = readReference(folder);
  const answer = answerNight(suite)!;
  const text = formatResults(suite.results, answer) + formatAnswer(answer, '', suite.results);
  for (const thing of ['✗', ...things])
    expect(text.replaceAll(/\s+/g, ' ').split(thing), thing).toHaveLength(2);
});

test('the answer of several runs keeps its headline and the loss', () => {
  const suite = readReference('teams/shop/red');
  expect(formatAnswer(answerNight(suite)!, '', suite.results)).toMatch(/fail your checks.*lost \d+ of/s);
});

test('the timeline names the kill', () => {
  const { run } = pageData(readReference('track-record/franz-go-57/1')).results[0]!;
  expect(run!.faults.map(({ text }) => text)).toEqual([
    'lose-request for Produce',
    'killed instance 1 of the service',
  ]);
});
