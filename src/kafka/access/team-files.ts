import type { Say } from '../../base/say.ts';
import { splitByRole } from '../../model/cluster/client-timeouts.ts';
import { getLibrary } from '../../model/cluster/libraries/index.ts';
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
    const file = readClientFile(path, say);
    const producers = parseClients(options.client).filter(
      (each) => (each.config ?? options.clientConfig) === path && hasRole(each, 'producer'),
    );
    return { ...file, settings: addWeakDefaults(file.settings, producers, file.names), path, role };
  });

/** The test clients are current versions, which would hide the weaker defaults of an old version. */
function addWeakDefaults(
  settings: ClientFile['settings'],
  producers: readonly TeamClient[],
  names: readonly string[] = Object.keys(settings),
): ClientFile['settings'] {
  const { producer } = splitByRole(settings, {});
  const hasWeakDefault = producers.length > 0 && producers.every(hasWeakAcks);
  return hasWeakDefault && producer.acks === undefined && !needsAllAcks({ ...settings, ...producer }, names)
    ? { ...settings, 'producer.acks': '1' }
    : settings;
}

/**
 * The producers that have no file, and whose version has acks=1 by default.
 * @param overrides the producer settings of `set`
 */
export const listWeakWithoutFile = (
  options: ClientOptions,
  overrides: ClientFile['settings'] = {},
): TeamClient[] =>
  parseClients(options.client)
    .filter((each) => hasRole(each, 'producer') && (each.config ?? options.clientConfig) === undefined)
    .filter((each) => addWeakDefaults(overrides, [each]) !== overrides);

export interface ProducerAcks {
  /** Undefined if nothing tells it. */
  acks: string | undefined;
  /** The file that decides it. */
  file?: TeamFile;
}

/** The effective acks of the team's producers: from `set`, from their files, or by their version. */
export function listProducerAcks(
  options: ClientOptions,
  overrides: ClientFile['settings'] = {},
): ProducerAcks[] {
  if (overrides.acks !== undefined) return [{ acks: overrides.acks.trim() }];
  const ofFiles = readTeamFiles(options)
    .filter((file) => hasRole(file, 'producer'))
    .map((file) => {
      const { acks, 'enable.idempotence': idempotence } = splitByRole(file.settings, {
        producer: overrides,
      }).producer;
      return { file, acks: acks?.trim() ?? (idempotence?.trim() === 'true' ? 'all' : undefined) };
    });
  return [...ofFiles, ...listWeakWithoutFile(options, overrides).map(() => ({ acks: '1' }))];
}

export const isWeakAcks = ({ acks }: ProducerAcks): boolean => acks === '0' || acks === '1';

/** Idempotence needs acks=all, and transactions need idempotence. */
const needsAllAcks = (settings: ClientFile['settings'], names: readonly string[]): boolean =>
  settings['enable.idempotence']?.trim() === 'true' ||
  names.some((name) => name.endsWith('transactional.id')) ||
  Boolean(settings['processing.guarantee']?.startsWith('exactly_once'));

const hasWeakAcks = ({ library, version }: TeamClient): boolean =>
  library === 'java' && version !== undefined && getLibrary(library, version).hasWeakAcks === true;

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
