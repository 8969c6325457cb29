/** Writes the advice as a patch for the team's files, with the same rules as the patch of a night. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { code, type Text } from '../../base/document/blocks.ts';
import type { Say } from '../../base/say.ts';
import { listDistinctChanges } from '../../judge/diagnosis/changes.ts';
import { toSettingChange } from '../../judge/diagnosis/remedy.ts';
import type { Advice } from '../../judge/timeouts/advise.ts';
import type { Team } from '../../judge/timeouts/team.ts';
import { parseSettings } from '../../model/cluster/settings.ts';
import { isPatchedChange, listPatchCautions, listPaths } from '../../reports/objectives/next-steps.ts';
import type { RequestOf } from '../../session/options/command.ts';
import { type PatchSetup, writePatch } from '../../session/patch/write-patch.ts';
import type { recommendCommand } from './definition.ts';

const [folder, name] = ['results', 'recommended.patch'];

interface TeamFiles extends Pick<PatchSetup, 'files' | 'risks'> {
  flags: RequestOf<typeof recommendCommand>;
  team: Team;
}

/** @returns sentences about the patch; none if no file of the team has to change */
export function patchTeamFiles(
  all: readonly Advice[],
  { flags, team, ...known }: TeamFiles,
  say: Say,
): Text[] {
  const changes = listDistinctChanges(
    all.flatMap(({ changes, situation: { owners } }) =>
      (owners.length > 0 ? owners : [undefined]).flatMap((owner) =>
        changes.flatMap((change) => toSettingChange(change, owner) ?? []),
      ),
    ),
  );
  const setup = { ...known, paths: flags, clients: team.clients, overrides: parseSettings(flags.set ?? []) };
  const path = join(folder, name);
  try {
    // The patch of an earlier answer would contradict this one.
    rmSync(path, { force: true });
    const patch = writePatch(folder, changes, setup, name);
    const { patched } = patch;
    const needsZooKeeper = all.some((advice) => advice.changes.some(({ role }) => role === 'zookeeper'));
    const isComplete = !needsZooKeeper && changes.every((change) => isPatchedChange(change, patched));
    return [
      ...(patched.length > 0 ? [[`To change ${listPaths(patched)}: `, code(`git apply ${path}`)]] : []),
      ...(patched.length > 0 && !isComplete
        ? ['The patch does not have all of these settings. Set the others by hand.']
        : []),
      ...listPatchCautions(changes, patch),
    ];
  } catch (error) {
    // The advice is also of use in a folder that is read-only.
    say(`${path} could not be written: ${(error as Error).message}`);
    return [];
  }
}
