/** The one list of features and jobs. */

import { extname, join } from 'node:path';
import { alerts } from '../features/alerts/index.ts';
import { load } from '../features/load/index.ts';
import { mirror } from '../features/mirror/index.ts';
import { service } from '../features/service/index.ts';
import { bisect } from '../jobs/bisect/index.ts';
import { claims } from '../jobs/claims/index.ts';
import { explore } from '../jobs/explore/index.ts';
import { init } from '../jobs/init/index.ts';
import { recommend } from '../jobs/recommend/index.ts';
import { sweep } from '../jobs/sweep/index.ts';
import { trend } from '../jobs/trend/index.ts';
import { upgrade } from '../jobs/upgrade/index.ts';
import { watch } from '../jobs/watch/index.ts';
import { type AddedCommand, type Extension, installedExtensions } from '../session/extension.ts';
import { type CommandDefinition, installedCommands } from '../session/options/command.ts';
import type { CommandUse } from '../session/options/setup-use.ts';
import { ownCommands } from './commands/definitions/index.ts';

/** The help and the reports show them in this order. */
export const extensions: readonly Extension[] = [
  // Features
  service,
  load,
  mirror,
  alerts,
  // Jobs
  init,
  sweep,
  explore,
  bisect,
  watch,
  upgrade,
  recommend,
  trend,
  claims,
];

/** Enough to read, judge and show results. */
export async function loadResults(): Promise<void> {
  const [{ installResults }, ...loaded] = await Promise.all([
    import('../judge/extensions/installed.ts'),
    ...extensions.flatMap((each) => each.loadResults?.() ?? []),
  ]);
  installResults(loaded.map(({ results }) => results));
}

/** Everything, to plan and execute runs. */
export async function loadExtensions(): Promise<void> {
  const [{ installSession, installedPrograms }, , ...loaded] = await Promise.all([
    import('../session/installed.ts'),
    loadResults(),
    ...extensions.flatMap((each) => each.loadRun?.() ?? []),
  ]);
  for (const { run } of loaded) installSession(run);
  installedPrograms.worker = join(import.meta.dirname, `worker-program${extname(import.meta.filename)}`);
}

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
Object.assign(installedCommands, commands);
installedExtensions.push(...extensions);

function addOptions(name: string, definition: CommandDefinition): CommandDefinition {
  const { 'Output:': output, ...own } = definition.options ?? {};
  const added = extensions.map(({ options }) => options?.[name]);
  return { ...definition, options: Object.assign(own, ...added, output && { 'Output:': output }) };
}

/** What a command takes from the team's setup. */
export const getUse = (name: string): CommandUse => commands[name]!.setup ?? { name, system: 'test-cluster' };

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
