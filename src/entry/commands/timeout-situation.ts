/** Reads the team's mode, library and timeouts for `recommend`. */

import { UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { chooseLibrary } from '../../jobs/config/options/client-config.ts';
import { omit } from '../../jobs/config/project/conflicts.ts';
import { advisedLibraries, type Situation } from '../../judge/analysis/timeouts/situation.ts';
import {
  type ClientFile,
  type ClientTraits,
  findClientTraits,
  readClientFile,
} from '../../kafka/access/client-settings.ts';
import { findLibrary } from '../../kafka/clients/index.ts';
import type { ClientSettings } from '../../kafka/clients/library.ts';
import { toOwnNames } from '../../kafka/clients/library-settings.ts';
import { spreadOverRoles } from '../../kafka/setup/fit-setup.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import { findMode, readSetup } from '../../kafka/setup/read-setup.ts';
import { mergeSettings, parseSettings, rejectUnreadSettings } from '../../model/cluster/settings.ts';
import type { Syntax } from '../../reports/timeouts/lines.ts';
import { mergeClientSettings } from '../../runner/experiment/workload.ts';
import type { Request } from './definitions/index.ts';

/** @throws UsageError if a file cannot be read, or there is no advice for the library or the mode */
export function readSituation(
  flags: Request<'recommend'>,
  pauseMs: number,
  say: Say,
): { situation: Situation; syntax: Syntax; client: string; files: SetupFiles } {
  const files = readSetup(flags, say);
  const { brokerConfig } = files;
  const [mode, ...otherModes] = flags.mode ?? [(brokerConfig && findMode(brokerConfig)) ?? 'kraft'];
  if (mode === undefined || mode === 'zk-to-kraft' || otherModes.length > 0)
    throw new UsageError('timeouts differ by mode; specify --mode with one of zk, kraft and kraft-combined');
  const typed = parseSettings(flags.set ?? []);
  rejectUnreadSettings(mode, typed);

  const file = flags.clientConfig === undefined ? undefined : readClientFile(flags.clientConfig, say);
  const { producer, consumer } = mergeClientSettings({ clientSettings: file?.settings }, typed);
  if (Object.keys(consumer).some((name) => name.startsWith('share.')))
    throw new UsageError('there is no advice for share consumers; pass the file of another client');

  const spelling = chooseSpelling(flags.client ?? chooseLibrary(file, say), file, say);
  const library = spelling === 'spring' ? 'java' : spelling;
  const known = findLibrary({ client: library })!;
  // A real application does not translate these names, so they leave its timeouts as they are.
  const translate = (settings: ClientSettings): ClientSettings =>
    toOwnNames(known, omit(settings, known.homonyms ?? []) as ClientSettings);
  const settings = {
    ...mergeSettings(spreadOverRoles(brokerConfig?.settings, mode), typed),
    producer: translate(producer),
    consumer: translate(consumer),
  };
  const client = flags.client?.split(',').find((name) => nameLibrary(name) === library) ?? library;
  const traits = file === undefined ? plainClients : findClientTraits(file, spelling === 'spring');
  const transactions = findTransactions(traits, producer);
  return {
    files,
    client,
    situation: { mode, library, pauseMs, transactions, settings, spellings: known.settings },
    syntax: { ...traits, client: spelling, isStrimzi: brokerConfig?.cluster !== undefined },
  };
}

const plainClients: ClientTraits = {
  isStreams: false,
  hasTransactionalId: false,
  prefixes: { producer: '', consumer: '' },
};

function findTransactions(traits: ClientTraits, producer: ClientSettings): Situation['transactions'] {
  if (producer['processing.guarantee']?.startsWith('exactly_once')) return 'streams';
  return traits.hasTransactionalId ? 'own' : undefined;
}

const nameLibrary = (client: string): string => client.replace(/@\w+$/, '').replace(/^java4$/, 'java');

const spellings: readonly Syntax['client'][] = [...advisedLibraries, 'spring'];

function chooseSpelling(client: string, file: ClientFile | undefined, say: Say): Syntax['client'] {
  const names = client.split(',').map(nameLibrary);
  const [spelling] = names.flatMap((name) => spellings.filter((each) => each === name));
  if (spelling === undefined)
    throw new UsageError(`there is no advice for --client ${client}; specify one of ${spellings.join(', ')}`);
  if (new Set(names).size > 1) say(`the advice is for ${spelling}; choose another library with --client`);
  return spelling === 'java' && file?.format === 'spring' ? 'spring' : spelling;
}
