/**
 * Every number in the findings is computed from results/reference, or declared as a version, a setting or a
 * parameter. To add a figure, write its sentence in the page, and a template for it in sections/.
 */

import { describe, expect, test } from 'vitest';
import { pages, read } from '../docs/pages.ts';
import { brokerTraces } from './sections/brokers.ts';
import { clientTraces } from './sections/clients.ts';
import { kubernetesTraces } from './sections/kubernetes.ts';
import { loadTraces } from './sections/load.ts';
import { operationTraces } from './sections/operations.ts';
import { overviewTraces } from './sections/overview.ts';
import { regionTraces } from './sections/regions.ts';
import { applicationTraces } from './sections/services.ts';
import { timeoutTraces } from './sections/timeouts.ts';
import { method, recordSources, select } from './stored-runs.ts';
import { figure, findMismatches, splitSections, type Trace, type Traces } from './trace.ts';

const findings = pages.filter((page) => page.startsWith('docs/findings'));
const sections = findings.flatMap((page) =>
  Array.from(splitSections(read(page)), ([heading, text]) => ({ page, heading, text })),
);
const traces: Traces = {
  ...overviewTraces,
  ...brokerTraces,
  ...clientTraces,
  ...applicationTraces,
  ...operationTraces,
  ...kubernetesTraces,
  ...loadTraces,
  ...timeoutTraces,
  ...regionTraces,
};

test.each(sections)(
  '$heading in $page agrees with the stored runs, and links to them',
  ({ heading, text }) => {
    const [trace, folders] = recordSources(() => traces[heading]?.() ?? {});
    expect(findMismatches(text, trace)).toEqual([]);
    const linked = Array.from(
      text.matchAll(/\]\([./]+results\/reference\/([\w-]+)/g),
      ([, folder]) => folder,
    );
    expect(linked).toEqual(expect.arrayContaining(folders));
  },
);

test.each(Object.keys(traces))('the figures of "%s" are on exactly one page', (traced) => {
  expect(sections.filter(({ heading }) => heading === traced)).toHaveLength(1);
});

test('the overview links to every page of the findings', () => {
  const overview = read('docs/findings.md');
  const others = findings.filter((page) => page !== 'docs/findings.md');
  expect(others.filter((page) => !overview.includes(`(${page.replace('docs/', '')})`))).toEqual([]);
});

describe('the trace', () => {
  const text = 'With `acks=1`, writes stopped\nfor 8.6 s (KIP-966). The default is 9 s.';
  const trace: Trace = { figures: [figure`stopped for ${'8.6 s'}`], settings: ['default is 9 s'] };

  test('accepts figures, declared numbers and names', () => {
    expect(findMismatches(text, trace)).toEqual([]);
  });

  test.each([
    ['a changed figure', text.replace('8.6', '8.4'), 'found 0 times: stopped for 8.6 s'],
    ['a repeated figure', `${text} Reads stopped for 8.6 s.`, 'found 2 times'],
    ['a new figure that equals a declared number', `${text} Reads took 9 s.`, '9 is neither traced'],
    ['a figure in words', `${text} It lost ten records.`, 'ten is neither traced'],
    ['a figure written as code', `${text} It lost \`12\` records.`, '12 is neither traced'],
  ])('finds %s', (_, changed, mismatch) => {
    expect(findMismatches(changed, trace)).toContainEqual(expect.stringContaining(mismatch));
  });

  test('finds a number that was typed into a template', () => {
    expect(findMismatches('It took 8.6 s.', { figures: [figure`took 8.6 s`] })).toHaveLength(1);
  });

  test('refuses a method that mixes probe timeouts', () => {
    const [impatient, patient] = [select('kill-leader', 'kill-leader'), select('reads', 'kill-leader')];
    expect(() => method(impatient, patient)).toThrow('2000, 30000');
  });
});
