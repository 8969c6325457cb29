/** Reads the team's mode, library and timeouts for `recommend`. */
import { basename } from 'node:path';
import { readClientSettings } from '../access/client-settings.ts';
import { advisedLibraries, type Situation } from '../analysis/timeouts/situation.ts';
import { UsageError } from '../base/errors.ts';
import type { Say } from '../base/say.ts';
import { findLibrary } from '../clients/index.ts';
import type { ClientSettings } from '../clients/library.ts';
import { toOwnNames } from '../clients/library-settings.ts';
import { mergeSettings, parseSettings, rejectUnreadSettings } from '../cluster/settings.ts';
import { omit } from '../project/conflicts.ts';
import type { Syntax } from '../reports/timeouts/lines.ts';
import { mergeClientSettings } from '../runner/experiment/workload.ts';
import { spreadOverRoles } from '../setup/fit-setup.ts';
import { findMode, readSetup } from '../setup/read-setup.ts';
import type { Request } from './definitions/index.ts';

/** @throws UsageError if a file cannot be read, or there is no advice for the library or the mode */
export function readSituation(
  flags: Request<'recommend'>,
  pauseMs: number,
  say: Say,
): { situation: Situation; syntax: Syntax; client: string } {
  const { brokerConfig } = readSetup({ brokerConfig: flags.brokerConfig }, say);
  const [mode, ...otherModes] = flags.mode ?? [(brokerConfig && findMode(brokerConfig)) ?? 'kraft'];
  if (mode === undefined || mode === 'zk-to-kraft' || otherModes.length > 0)
    throw new UsageError('timeouts differ by mode; specify --mode with one of zk, kraft and kraft-combined');
  const typed = parseSettings(flags.set ?? []);
  rejectUnreadSettings(mode, typed);

  const syntax = chooseSyntax(flags, say);
  const library = syntax === 'spring' ? 'java' : syntax;
  const known = findLibrary({ client: library })!;
  // A real application does not translate these names, so they leave its timeouts as they are.
  const translate = (settings: ClientSettings): ClientSettings =>
    toOwnNames(known, omit(settings, known.homonyms ?? []) as ClientSettings);
  const clientSettings = flags.clientConfig === undefined ? {} : readClientSettings(flags.clientConfig, say);
  const { producer, consumer } = mergeClientSettings({ clientSettings }, typed);
  const settings = {
    ...mergeSettings(spreadOverRoles(brokerConfig?.settings, mode), typed),
    producer: translate(producer),
    consumer: translate(consumer),
  };
  const client = flags.client?.split(',').find((name) => nameLibrary(name) === library) ?? library;
  return { client, situation: { mode, library, pauseMs, settings, spellings: known.settings }, syntax };
}

const nameLibrary = (client: string): string => client.replace(/@\w+$/, '').replace(/^java4$/, 'java');

const syntaxes: readonly Syntax[] = [...advisedLibraries, 'spring'];

function chooseSyntax({ client = 'java', clientConfig = '' }: Request<'recommend'>, say: Say): Syntax {
  const names = client.split(',').map(nameLibrary);
  const [syntax] = names.flatMap((name) => syntaxes.filter((each) => each === name));
  if (syntax === undefined)
    throw new UsageError(`there is no advice for --client ${client}; specify one of ${syntaxes.join(', ')}`);
  if (new Set(names).size > 1) say(`the advice is for ${syntax}; choose another library with --client`);
  const isOfSpring = /^application|\.ya?ml$/.test(basename(clientConfig));
  return syntax === 'java' && isOfSpring ? 'spring' : syntax;
}
