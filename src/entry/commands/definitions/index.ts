/** All commands as data. `load-command.ts` has what they do. */

import { watchCommands } from '../../../jobs/watch/index.ts';
import type { AddedCommand } from '../../../session/extension.ts';
import type { CommandDefinition, RequestOf, Terminal } from '../../../session/options/command.ts';
import type { CommandUse } from '../../../session/options/setup-use.ts';
import { extensions } from '../../extensions.ts';
import { clusterCommands } from '../../../session/options/cluster-commands.ts';
import { experimentCommands } from './experiments.ts';
import { initCommands } from './init.ts';
import { resultCommands } from './results.ts';

const ownCommands = {
  ...initCommands,
  ...experimentCommands,
  ...watchCommands,
  ...resultCommands,
  ...clusterCommands,
};
export type CommandName = keyof typeof ownCommands;
export type Request<Name extends CommandName> = RequestOf<(typeof ownCommands)[Name]>;

export const addedCommands: Readonly<Record<string, AddedCommand>> = Object.assign(
  {},
  ...extensions.map(({ commands }) => commands),
);

/** All commands by name, each with the options that extensions add to it. */
export const commands: Readonly<Record<string, CommandDefinition>> = Object.fromEntries(
  [
    ...Object.entries(ownCommands),
    ...Object.entries(addedCommands).map(([name, { definition }]) => [name, definition] as const),
  ].map(([name, definition]) => [name, addOptions(name, definition)]),
);

function addOptions(name: string, definition: CommandDefinition): CommandDefinition {
  const { 'Output:': output, ...own } = definition.options ?? {};
  const added = extensions.map(({ options }) => options?.[name]);
  return { ...definition, options: Object.assign(own, ...added, output && { 'Output:': output }) };
}

/** What a command does. @returns the exit status */
export type Command<Name extends CommandName> = (
  request: Request<Name>,
  terminal: Terminal,
) => Promise<number>;

/** What a command takes from the team's setup. */
export const getUse = (name: string): CommandUse => ({
  name,
  ...(commands[name]!.setup ?? { system: 'test-cluster' }),
});

type Group = Readonly<Record<string, CommandDefinition>>;

const pick = (...names: string[]): Group =>
  Object.fromEntries(names.flatMap((name) => (commands[name] ? [[name, commands[name]]] : [])));

/** By the heading of their group, in the order of the help. */
export const commandGroups: Readonly<Record<string, Group>> = {
  'Main commands:': pick('init', 'run', 'upgrade', 'watch', 'recommend'),
  'More experiments:': pick('list', 'sweep', 'clients', 'alerts', 'explore', 'bisect'),
  'Results (no Docker needed):': pick('report', 'compare', 'trend', 'claims', 'check'),
  'Existing clusters:': pick('attach', 'mark'),
  'Test clusters that you control:': pick('up', 'inject', 'heal', 'status', 'down', 'compose'),
  'This machine:': pick('doctor', 'setup', 'clean'),
};
