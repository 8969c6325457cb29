import type { Say } from '../../base/say.ts';
import { installedCommands, type RequestOf } from '../options/command.ts';
import type { CommandUse, Values } from '../options/setup-use.ts';
import type { Project } from './project.ts';
import { loadProjectFile } from './read-file.ts';
import { describeSelection, selectValues } from './select-values.ts';

/**
 * @param given the options of the program, by their names on the command line. They override the file
 * @param names the options of the command that the function supports
 * @throws UsageError if the file is not valid
 */
export async function addProjectFile<Definition extends { setup: CommandUse }>(
  { setup: use }: Definition,
  path: string | undefined,
  given: Partial<RequestOf<Definition>>,
  names: readonly string[],
  say: Say,
): Promise<{ options: Partial<RequestOf<Definition>>; project?: Project }> {
  if (path === undefined) return { options: given };
  const typed: Values = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined));
  const selection = await selectValues(await loadProjectFile(path, installedCommands), use, names, typed);
  for (const line of describeSelection(selection, use)) say(line);
  const { values, project } = selection;
  const options: Values = { ...values, ...typed, set: [...project.set, ...(typed.set ?? [])] };
  return { options: options as Partial<RequestOf<Definition>>, project };
}
