/** Writes the patch for files in a temporary folder, and applies it with Git. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import type { SettingChange } from '../../../src/judge/diagnosis/changes.ts';
import { patchName } from '../../../src/judge/formats/patch.ts';
import { isOpenRisk } from '../../../src/judge/formats/risks.ts';
import { readSetup } from '../../../src/kafka/setup/read-setup.ts';
import type { Settings } from '../../../src/model/cluster/settings.ts';
import { writePatch } from '../../../src/session/patch/write-patch.ts';
import { assessRisks } from '../../../src/session/risks/assess.ts';
import { createFolder, readFolder } from '../../jobs/init/folder.ts';

/** `«old|new»` marks what changes. */
export function splitMarked(marked: string): [before: string, after: string] {
  const choose = (side: string): string => marked.replaceAll(/«([^|]*)\|([^»]*)»/g, side);
  return [choose('$1'), choose('$2')];
}

/** @param texts by file name. The option gets the first file. */
export function applyPatch(
  option: string,
  texts: Record<string, string>,
  changes: readonly SettingChange[],
  overrides: Settings = {},
) {
  const cwd = createFolder(texts);
  using _ = vi.spyOn(process, 'cwd').mockReturnValue(cwd);
  const name = Object.keys(texts)[0]!;
  const paths = { [option]: join(cwd, name) };
  const read = () => {
    const files = readSetup(paths, () => {});
    return { files, risks: assessRisks(files, paths).risks.filter(isOpenRisk) };
  };
  const written = writePatch(cwd, changes, { ...read(), paths, overrides, clients: ['java'] });
  const diff = readFolder(cwd)[patchName] ?? '';
  const apply = () => execFileSync('git', ['apply', patchName], { cwd, stdio: 'pipe' });
  if (diff !== '') {
    apply();
    expect(apply).toThrow('does not apply');
  }
  return { ...written, diff, after: readFolder(cwd)[name]!, risks: read().risks };
}
