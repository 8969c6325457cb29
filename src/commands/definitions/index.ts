/** All commands as data. `execute.ts` has what they do, so that `--help` is fast. */
import { clusterCommands } from './clusters.ts';
import type { CommandDefinition } from './definition.ts';
import { experimentCommands } from './experiments.ts';
import { resultCommands } from './results.ts';
import { watchCommands } from './watch.ts';

export const commands = { ...experimentCommands, ...watchCommands, ...resultCommands, ...clusterCommands };
export type CommandName = keyof typeof commands;

/** By the heading of their group. */
export const commandGroups: Readonly<Record<string, Readonly<Record<string, CommandDefinition>>>> = {
  'Run experiments:': experimentCommands,
  'Measure your own change (without Docker):': watchCommands,
  'Analyze results (without Docker):': resultCommands,
  'Clusters and this machine:': clusterCommands,
};
