/** Options that describe MirrorMaker. They change only the experiments that have a standby cluster. */

import { UsageError } from '../../../base/errors.ts';
import type { Say } from '../../../base/say.ts';
import type { ChangeExperiment, Flags, SessionExtension } from '../../../session/installed.ts';
import { readMirrorFile } from './config-file.ts';
import { type MirrorFile, mirrorVersion } from './options.ts';
import { requireMirror } from './participant.ts';

/** @throws UsageError for a wrong version; the result throws for a wrong file */
export function readMirrorFlags(
  { mirrorConfig, mirrorVersion: version }: Flags,
  { say }: { say: Say },
): ChangeExperiment {
  const problem = mirrorVersion.optional().safeParse(version).error?.issues[0]?.message;
  if (problem !== undefined) throw new UsageError(`--mirror-version ${problem}`);
  let file: MirrorFile | undefined;
  return (experiment) => {
    const { workload } = experiment;
    if (workload.mirror === undefined) return experiment;
    if (mirrorConfig !== undefined) file ??= readMirrorFile(mirrorConfig, say);
    const mirror = {
      ...workload.mirror,
      ...file,
      version: version ?? file?.version ?? workload.mirror.version,
    };
    return { ...experiment, workload: { ...workload, mirror } };
  };
}

export const checkSelection: Required<SessionExtension>['checkSelection'] = (
  { flags, selected, wanted, setup },
  { typed, say },
) => {
  const option = typed?.options.find(([flag]) => flag.startsWith('--mirror-'));
  if (option !== undefined) requireMirror(selected, option[0]);
  const isUsed = setup?.flows?.length || wanted.some(({ workload }) => workload.mirror);
  if ((flags.mirrorConfig ?? flags.mirrorVersion) !== undefined && !isUsed)
    say('mirror-config and mirror-version have no effect here; to test a failover, use --suite regions');
};
