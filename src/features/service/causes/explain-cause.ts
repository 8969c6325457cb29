/** Words a cause for one service: with its guarantee, and in the terms of its client library. */

import {
  type CodeRemedy,
  type IdentifiedLibrary,
  spellInLibrary,
} from '../../../model/cluster/libraries/index.ts';
import type { Guarantee } from '../events.ts';
import type { Wording } from './cause.ts';
import { type Cause, declarations } from './index.ts';
import { acceptDuplicates, useTransactions } from './phrases.ts';

export type UsedLibraries = IdentifiedLibrary[];

export function explainCause(
  cause: Cause,
  expect: Guarantee = 'at-least-once',
  libraries: UsedLibraries = [],
): Pick<Wording, 'action' | 'evidence' | 'advice'> {
  const { word, isAboutCommits } = declarations[cause.kind];
  const wording = word(cause, nameUpdates(libraries));
  const isOpen = (remedy: CodeRemedy): boolean => !cause.done?.some((each) => each === remedy);
  const advise = ({ advice, remedies = [], otherwise }: Omit<Wording, 'evidence'>): string =>
    [advice, ...spellRemedies(remedies.filter(isOpen), libraries), ...(otherwise ? [otherwise] : [])].join(
      ' ',
    );
  const { action, evidence } = wording;
  const needsTransactions = expect === 'exactly-once' && isAboutCommits && isOpen('use-transactions');
  if (!needsTransactions) return { action, evidence, advice: advise(wording) };
  const otherwise = `${acceptDuplicates}, and do the following instead. ${advise(wording)}`;
  return { action: useTransactions.action, evidence, advice: advise({ ...useTransactions, otherwise }) };
}

export const spellRemedies = (remedies: readonly CodeRemedy[], libraries: UsedLibraries): string[] => [
  ...new Set(
    libraries.flatMap(({ library, isStreams }) =>
      library ? spellInLibrary(remedies, isStreams ? 'streams' : library) : [],
    ),
  ),
];

/** Requests show the client library, but the bug can just as well be in a framework above it. */
function nameUpdates([only, other]: UsedLibraries): string {
  if (only === undefined || other !== undefined) return 'your Kafka framework or client library';
  const name = only.version ? `${only.name} (you have ${only.version})` : only.name;
  if (only.isStreams) return name;
  return only.library === 'spring' ? `${name} or of the Java client` : `your Kafka framework or of ${name}`;
}
