import type { Gap } from '../base/gap.ts';
import type { SetupFiles } from '../kafka/setup/read-setup.ts';
import { type Flags, findService, sessionExtensions } from './installed.ts';
import type { CommandUse } from './options/setup-use.ts';
import type { Project } from './project/project.ts';

/** The parts of a team's system that the verdict of a command would seem to cover. */
export function listUnusedParts(
  use: CommandUse,
  options: Flags,
  { project, files }: { project: Project | undefined; files: SetupFiles },
): Gap[] {
  const isUnused = (key: string): boolean => project?.unused.includes(key) ?? false;
  const lacksClients = isUnused('client-config') || (isUnused('client') && options.client === undefined);
  return [
    lacksClients && { subject: 'your client settings', reason: explainUnusedKey(use) },
    ...(use.listGaps?.(options, findService(options)?.isOwn ?? false) ?? []),
    ...sessionExtensions.flatMap((each) => each.listGaps?.(use, options, { project, files }) ?? []),
  ].filter((gap) => gap !== false);
}

/** Why a key of the project file has no effect on a command. */
export const explainUnusedKey = ({ name, system }: CommandUse): string =>
  system === 'existing'
    ? `not named in the section "${name}" of the project file`
    : 'the project file does not start it with these options';
