import type { Condition } from './defect.ts';
import { type DefectSetup, isSerious, type Match } from './match.ts';
import { type TeamTrait, teamTraits } from './traits.ts';

const listParts = (condition: Condition): Condition[] =>
  typeof condition === 'object' && 'anyOf' in condition ? condition.anyOf : [condition];

/** The traits that the team has to be asked about, because a serious defect depends on them. */
export function listOpenTraits(matches: readonly Match[], { traits }: DefectSetup): TeamTrait[] {
  const parts: Condition[] = matches
    .filter(({ defect }) => isSerious(defect))
    .flatMap(({ unknown }) => unknown.flatMap(listParts))
    // One answer settles both kinds of quorum.
    .map((part) => (part === 'static-quorum' ? 'dynamic-quorum' : part));
  return teamTraits.filter((trait) => parts.includes(trait) && traits[trait] === undefined);
}
