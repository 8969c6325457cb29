/** Every check of the rehearsal with its result. */

import { formatKnown } from '../../../../base/text/words.ts';
import { changesTitle, preflightTitle } from '../../checks/preflight.ts';
import type { Rehearsal, UpgradeReport } from '../../checks/rehearsal.ts';
import type { Section } from '../section.ts';
import { listRequiredChanges } from './changes.ts';

/** The failed checks first. */
export function writeChecklist({ checklist }: UpgradeReport, request: Rehearsal['request']): Section {
  const markOf = (passed: boolean): string => (passed ? '✓' : '✗');
  // Earlier versions did not count every required change in this check.
  const ofFiles = listRequiredChanges({ request }).length > 0 && {
    passed: null,
    finding: `see "${changesTitle}"`,
  };
  const rows = checklist
    .map((check) => ({ ...check, ...(check.title === preflightTitle && ofFiles) }))
    .toSorted((a, b) => Number(b.passed === false) - Number(a.passed === false))
    .map(({ title, passed, finding }) => [formatKnown(passed, markOf, '–'), title, finding]);
  const notes = [
    '✓ means passed, and ✗ means failed. A dash (–) means not checked, inconclusive, or left to your judgement.',
  ];
  return { title: 'Checklist', heads: ['', 'check', 'result'], rows, notes };
}
