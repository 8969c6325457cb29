/** Words a cause for one service: with its guarantee, and in the terms of its client library. */

import {
  type CodeRemedy,
  type IdentifiedLibrary,
  spellInLibrary,
} from '../../../model/cluster/libraries/index.ts';
import type { Guarantee } from '../events.ts';
import type { Wording } from './cause.ts';
import { type Cause, declarations } from './index.ts';
import { useTransactions } from './phrases.ts';

export type UsedLibraries = IdentifiedLibrary[];

export function explainCause(
  cause: Cause,
  expect: Guarantee = 'at-least-once',
  libraries: UsedLibraries = [],
): Omit<Wording, 'remedies'> {
  const { word, isAboutCommits } = declarations[cause.kind];
  const { action, evidence, advice: general, remedies = [] } = word(cause, nameLibrary(libraries));
  const advice = [general, ...spellRemedies(remedies, libraries)].join(' ');
  if (expect === 'at-least-once' || !isAboutCommits) return { action, evidence, advice };
  return {
    action: 'Use transactions',
    evidence,
    advice: `${useTransactions}, and do the following instead. ${advice}`,
  };
}

export const spellRemedies = (remedies: readonly CodeRemedy[], libraries: UsedLibraries): string[] => [
  ...new Set(libraries.flatMap(({ library }) => (library ? spellInLibrary(remedies, library) : []))),
];

function nameLibrary([only, other]: UsedLibraries): string {
  if (only === undefined || other !== undefined) return 'your client library';
  return only.version ? `${only.name} (you have ${only.version})` : only.name;
}
