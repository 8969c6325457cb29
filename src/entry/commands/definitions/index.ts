/** All commands as data. `load-command.ts` has what they do. */

import type { CommandDefinition, RequestOf, Terminal } from '../../../session/options/command.ts';
import type { CommandUse } from '../../../session/options/setup-use.ts';
import { clusterCommands } from './clusters.ts';
import { experimentCommands } from './experiments.ts';
import { initCommands } from './init.ts';
import { resultCommands } from './results.ts';
import { watchCommands } from './watch.ts';

export const commands = {
  ...initCommands,
  ...experimentCommands,
  ...watchCommands,
  ...resultCommands,
  ...clusterCommands,
};
export type CommandName = keyof typeof commands;
export type Request<Name extends CommandName> = RequestOf<(typeof commands)[Name]>;
/** What a command does. @returns the exit status */
export type Command<Name extends CommandName> = (
  request: Request<Name>,
  terminal: Terminal,
) => Promise<number>;

/** What a command takes from the team's setup. */
export const getUse = (name: CommandName): CommandUse => ({
  name,
  ...((commands[name] as CommandDefinition).setup ?? { system: 'test-cluster' }),
});

type Group = Readonly<Record<string, CommandDefinition>>;

const pick = (...names: CommandName[]): Group =>
  Object.fromEntries(names.map((name) => [name, commands[name]]));

/** By the heading of their group, in the order of the help. */
export const commandGroups: Readonly<Record<string, Group>> = {
  'Main commands:': pick('init', 'run', 'upgrade', 'watch', 'recommend'),
  'More experiments:': pick('list', 'sweep', 'clients', 'alerts', 'explore', 'bisect'),
  'Results (no Docker needed):': pick('report', 'compare', 'trend', 'claims', 'check'),
  'Existing clusters:': pick('attach', 'mark'),
  'Test clusters that you control:': pick('up', 'inject', 'heal', 'status', 'down', 'compose'),
  'This machine:': pick('doctor', 'setup', 'clean'),
};
