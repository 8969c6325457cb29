/** Options that describe MirrorMaker. They change only the experiments that have a standby cluster. */
import { UsageError } from '../../../base/errors.ts';
import type { Say } from '../../../base/say.ts';
import type { Workload } from '../../../runner/experiment/workload.ts';
import type { MirrorFlags } from '../../../session/options/shared-options.ts';
import { type MirrorFile, readMirrorFile } from './config-file.ts';
import { mirrorVersion } from './options.ts';

/** @throws UsageError for a wrong version; the result throws for a wrong file */
export function readMirrorFlags(
  { mirrorConfig, mirrorVersion: version }: MirrorFlags,
  say: Say,
): (workload: Workload) => Pick<Workload, 'mirror'> {
  const problem = mirrorVersion.optional().safeParse(version).error?.issues[0]?.message;
  if (problem !== undefined) throw new UsageError(`--mirror-version ${problem}`);
  let file: MirrorFile | undefined;
  return ({ mirror }) => {
    if (mirror === undefined) return {};
    if (mirrorConfig !== undefined) file ??= readMirrorFile(mirrorConfig, say);
    return { mirror: { ...mirror, ...file, version: version ?? file?.version ?? mirror.version } };
  };
}
