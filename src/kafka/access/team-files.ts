import type { Say } from '../../base/say.ts';
import { splitByRole } from '../../model/cluster/client-timeouts.ts';
import {
  type ClientOptions,
  clientRoles,
  hasRole,
  listClientPaths,
  parseClients,
  type TeamClient,
} from '../../model/cluster/team-client.ts';
import { type ClientFile, readClientFile } from './client-settings.ts';

/** It has a `role` if only producers or only consumers read it. */
export type TeamFile = ClientFile & Pick<TeamClient, 'role'> & { path: string };

/** @throws UsageError if a file cannot be read */
export const readTeamFiles = (options: ClientOptions, say?: Say): TeamFile[] =>
  listClientPaths(options).map((path) => {
    const users = parseClients(options.client).filter(({ config }) => config === path);
    const isShared = path === options.clientConfig;
    const role = clientRoles.find((each) => !isShared && users.every(({ role }) => role === each));
    return { ...readClientFile(path, say), path, role };
  });

export const findTeamFile = (
  files: readonly TeamFile[],
  { config }: Pick<TeamClient, 'config'>,
  { clientConfig }: ClientOptions,
): TeamFile | undefined => files.find(({ path }) => path === (config ?? clientConfig));

/** The settings of the first producer and of the first consumer, as one file would have them. */
export function combineSettings(
  all: readonly (Pick<TeamClient, 'role'> & { settings?: Readonly<Record<string, string>> | undefined })[],
): Readonly<Record<string, string>> {
  if (all[0]?.role === undefined) return all[0]?.settings ?? {};
  return Object.fromEntries(
    clientRoles.flatMap((role) =>
      Object.entries(splitByRole(all.find((each) => hasRole(each, role))?.settings, {})[role]).map(
        ([name, value]) => [`${role}.${name}`, value],
      ),
    ),
  );
}
