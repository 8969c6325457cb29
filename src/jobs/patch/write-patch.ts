/** Writes the changes that the answer lists as a patch for the team's files. It never edits those files. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shortenPath } from '../../base/shorten-path.ts';
import { findAdvisedLibrary } from '../../judge/analysis/timeouts/team.ts';
import type { PatchedFile } from '../../judge/results/patch.ts';
import { patchName } from '../../judge/results/patch.ts';
import { isOpenRisk } from '../../judge/results/risks.ts';
import { findOrigin } from '../../kafka/setup/origin.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import type { SettingChange } from '../../reports/timeouts/remedy.ts';
import type { FoundRisk } from '../risks/rule.ts';
import { createDiff } from './create-diff.ts';
import { editBrokers } from './edit-brokers.ts';
import { editClients, safeAcks } from './edit-clients.ts';
import { editTopics } from './edit-topics.ts';
import type { FileEdit } from './file-edit.ts';

export interface PatchSetup {
  paths: { topics?: string | undefined; clientConfig?: string | undefined };
  /** The values of `set`, which override the files. */
  overrides: Settings;
  files: SetupFiles;
  clients: readonly string[];
  risks: readonly FoundRisk[];
}

/** @returns nothing, and writes no file, if there is nothing to change */
export function writePatch(
  folder: string,
  changes: readonly SettingChange[],
  setup: PatchSetup,
): PatchedFile[] {
  const parts = listEdits(changes, setup).flatMap((edit) => {
    const diff = createDiff(edit);
    return diff === undefined ? [] : { ...edit, diff };
  });
  if (parts.length > 0) writeFileSync(join(folder, patchName), Buffer.concat(parts.map(({ diff }) => diff)));
  return parts.map(({ path, isCopy, covers, caution }) => ({
    ...(caution && { caution }),
    path: shortenPath(path),
    isCopy: isCopy || findOrigin(path) !== undefined,
    covers: [...new Set(covers)],
  }));
}

function listEdits(
  listed: readonly SettingChange[],
  { paths, overrides, files, clients, risks }: PatchSetup,
): FileEdit[] {
  const open = risks.filter(isOpenRisk);
  const changes = listed.filter(({ target, name }) => overrides[target]?.[name] === undefined);
  const acks = open.flatMap(({ name }): SettingChange[] => (name === 'weak-acks' ? [safeAcks] : []));
  const libraries = [...clients.map(findAdvisedLibrary), ...changes.map(({ library }) => library)].filter(
    (name) => name !== undefined,
  );
  return [
    ...(files.brokerConfig === undefined ? [] : [editBrokers(files.brokerConfig, changes)]),
    ...(paths.topics === undefined ? [] : [editTopics(paths.topics, files, open)]),
    ...(paths.clientConfig === undefined
      ? []
      : [editClients(paths.clientConfig, libraries, [...acks, ...changes])]),
  ];
}
