/** All commands as data. `load-command.ts` has what they do. */

import { clusterCommands } from '../../../session/options/cluster-commands.ts';
import type { CommandOf, RequestOf } from '../../../session/options/command.ts';
import { experimentCommands } from './experiments.ts';
import { resultCommands } from './results.ts';

export const ownCommands = {
  ...experimentCommands,
  ...resultCommands,
  ...clusterCommands,
};
export type CommandName = keyof typeof ownCommands;
export type Request<Name extends CommandName> = RequestOf<(typeof ownCommands)[Name]>;

export type Command<Name extends CommandName> = CommandOf<(typeof ownCommands)[Name]>;
