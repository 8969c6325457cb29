import { expect, test } from 'vitest';
import { type Counterexample, createSearch, hasResult } from '../../../src/jobs/explore/search-file.ts';
import { summarizeSearch } from '../../../src/jobs/explore/summary.ts';

const kill = { fault: 'kill', target: { leaderOf: 0 }, with: {}, atMs: 0, forMs: 6_000 } as const;

function summarize(repeats: Counterexample['repeats']) {
  const search = createSearch({ seed: 5, kafkaVersion: '4.4.0', request: '{}' });
  const finding = { guarantee: 'none is lost', what: '7 records lost', faults: [kill], tried: {}, repeats };
  return summarizeSearch({ ...search, findings: [finding] }, [kill]).split('\n')[1];
}

test.each<[Counterexample['repeats'], string]>([
  [[], 'not minimized yet'],
  [['intact', 'broken'], 'reproduced in 1 of 2 runs; to reproduce it yourself, run found-1.ts'],
  [
    ['intact', 'intact'],
    'not reproduced in 2 runs; the run that found the violation is in the folder found-1-first',
  ],
])('a finding whose repetitions were %j', (repeats, how) => {
  expect(summarize(repeats)).toBe(`   kill {"leaderOf":0}: ${how}`);
});

test('a search whose runs were all disturbed has checked nothing', () => {
  const search = createSearch({ seed: 5, kafkaVersion: '4.4.0', request: '{}' });
  search.runs.push({ faults: [kill], judgement: 'unknown', situations: [] });
  expect(hasResult(search)).toBe(false);
  expect(summarizeSearch(search, [kill])).toMatch(/^Nothing was checked/);
});

test('the summary of a chain names the services that no fault has hit', () => {
  const search = createSearch({ seed: 5, kafkaVersion: '4.4.0', request: '{}' });
  expect(summarizeSearch(search, [kill], { composeServices: ['pricing', 'billing', 'mailer'] })).toMatch(
    /Not checked: .* of billing and mailer\. These faults hit only pricing/,
  );
  expect(summarizeSearch(search, [kill], {})).not.toContain('Not checked');
});
