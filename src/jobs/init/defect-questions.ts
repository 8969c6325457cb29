import type { DefectSetup } from '../../model/defects/match.ts';
import { type TeamTrait, traitNames } from '../../model/defects/traits.ts';
import { listQuestions } from '../../session/defects/present-defects.ts';

/** @returns the end of a new project file; empty if the files leave no question open */
export function formatDefectQuestions(setup: DefectSetup | undefined): string {
  const traits = setup === undefined ? [] : listQuestions(setup);
  if (traits.length === 0) return '';
  const explain = (trait: TeamTrait): string =>
    traitNames[trait] === trait ? '' : `  # ${traitNames[trait]}`;
  return `
# Serious defects of your Kafka version or of a newer one depend on these traits, which your files do not show.
# Does your cluster or any of its applications use them? Answer each with true or false.
# uses:
${traits.map((trait) => `#   ${trait}: true${explain(trait)}\n`).join('')}`;
}
