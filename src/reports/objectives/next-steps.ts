/** What a team does with the list of causes. */

import { code, type Text } from '../../base/document/blocks.ts';
import { formatCommand } from '../../base/format-command.ts';
import { programName } from '../../base/program-name.ts';
import { joinWithAnd } from '../../base/text/words.ts';
import type { DiagnosedCause } from '../../judge/diagnosis/cause.ts';
import { getChangeKey, isOfCluster, type SettingChange } from '../../judge/diagnosis/changes.ts';
import type { PatchedFile } from '../../judge/formats/patch.ts';
import { patchName } from '../../judge/formats/patch.ts';
import { type Results, unknownFolder } from '../../judge/formats/suite-json.ts';
import { explainUnpatched } from './explain-unpatched.ts';
import { findPatchedPath } from './setting-lines.ts';

type Night = Pick<Results, 'patched' | 'unpatched' | 'repetition'>;

function suggestRepetition(when: string, { repetition: { args, folder } = { args: '' } }: Night): Text {
  const selection = formatCommand(folder === undefined ? ['--last-failed'] : ['--last-failed-in', folder]);
  const placeholders = [
    ...(folder === unknownFolder ? [`${unknownFolder} with the folder of these results`] : []),
    ...(args.includes('***') ? ['*** with your secrets'] : []),
  ];
  const hint = placeholders.length === 0 ? '' : ` (replace ${placeholders.join(', and ')})`;
  return [`${when}${hint}: `, code(`${programName} run ${selection} ${args}`.trimEnd())];
}

export const explainHowToContinue = (night: Night): Text =>
  suggestRepetition('The runs were interrupted. To continue', night);

export function listNextSteps(
  causes: readonly DiagnosedCause[],
  night: Night,
  isInterrupted: boolean,
): Text[] {
  const misses = causes.filter(({ harm }) => harm !== 'unjudged');
  const steps = misses.length === 0 ? [] : listChangeSteps(misses, night);
  if (isInterrupted) return [...steps, explainHowToContinue(night)];
  if (misses.length > 0) return [...steps, suggestRepetition('After your changes', night)];
  return causes.length > 0 ? [suggestRepetition('To repeat what could not be judged', night)] : [];
}

function listChangeSteps(
  causes: readonly DiagnosedCause[],
  { patched = [], unpatched = [] }: Night,
): string[] {
  const changes = causes.flatMap(({ changes }) => changes);
  const copies = patched.filter(({ isCopy }) => isCopy);
  const [ofService] = changes.flatMap(
    (change) => (change.owner === 'service' && findPatchedPath(getChangeKey(change), patched)) || [],
  );

  const isInPatch = (change: SettingChange): boolean =>
    findPatchedPath(getChangeKey(change), patched) !== undefined;
  const isPatched = (cause: DiagnosedCause): boolean =>
    cause.kind === 'risk'
      ? findPatchedPath(cause.evidence.name, patched) !== undefined
      : cause.changes.length > 0 && cause.changes.every(isInPatch);
  const others = causes.flatMap((cause, i) => (isPatched(cause) ? [] : `${i + 1}`));
  const needsBrokersFirst =
    changes.some((change) => isOfCluster(change) && !isInPatch(change)) &&
    changes.some((change) => change.library !== undefined && isInPatch(change));
  return [
    patched.length > 0 &&
      `${patchName} makes the changes in ${listPaths(patched)}. Apply it with "git apply".`,
    patched.length > 0 &&
      others.length > 0 &&
      `The patch is not enough for ${others.length === 1 ? 'cause' : 'causes'} ${joinWithAnd(others)}. Make the remaining changes by hand.`,
    ...explainUnpatched(unpatched),
    needsBrokersFirst &&
      'Change the brokers before you deploy the patch, because the new client timeouts depend on the new broker timeouts.',
    copies.length > 0 &&
      `Editing ${listPaths(copies)} changes only the test cluster. Production must change too.`,
    ...patched.map(({ caution }) => caution),
    ofService && `If your service does not read ${ofService}, give it these settings too.`,
    causes.some(({ harm }) => harm === 'outage') &&
      `To see what shorter timeouts cost: ${programName} recommend`,
    'To live with a weakness, add it to "accept" in the project file.',
  ].filter((line) => typeof line === 'string');
}

const listPaths = (files: readonly PatchedFile[]): string => joinWithAnd(files.map(({ path }) => path));
