import type { Command } from 'commander';
import { UsageError } from '../../base/errors.ts';
import type { CommandDefinition, TypedCommand } from '../../session/options/command.ts';
import { listOptions } from '../../session/options/option.ts';

/** Refuses the parts of a command line that would be ignored without a word. */
export function refuseIgnoredOptions(
  command: Command,
  definition: CommandDefinition,
  typed: TypedCommand,
): void {
  refuseRepeatedOptions(command, definition, typed);
  // In the project file, such a setting is meant for the other commands.
  const hasMirrorSetting = typed.options.some(
    ([flag, value]) => flag === '--set' && value!.startsWith('mirror:'),
  );
  const takesExperiments = typed.args.includes('experiment') || typed.known.includes('--mirror-config');
  if (hasMirrorSetting && !takesExperiments)
    throw new UsageError(`--set mirror:… has no effect, because "${typed.name}" starts no MirrorMaker`);
}

/** Commander keeps only the last value of an option, and the commands the last value of a key of `--set`. */
function refuseRepeatedOptions(
  command: Command,
  definition: CommandDefinition,
  { options: typed }: TypedCommand,
): void {
  const declared = new Map(listOptions(definition.options ?? {}));
  const seen = new Map<string, TypedCommand['options'][number]>();
  for (const [flag, value] of typed) {
    const name = command.options.find(({ long }) => long === flag)!.attributeName();
    const { isList, hasCommas, takes = '' } = declared.get(name) ?? {};
    if (isList && !takes.includes('=')) continue;
    const key = isList ? ` ${value!.split('=')[0]}` : '';
    const [earlierFlag, earlierValue] = seen.get(name + key) ?? [flag, value];
    if (earlierFlag !== flag)
      throw new UsageError(`${earlierFlag} and ${flag} contradict each other; remove one of them`);
    if (earlierValue !== value) {
      const takesSeveral = takes.includes(',') || (hasCommas && takes !== '<n>');
      const advice = takesSeveral
        ? 'use it once, with all values separated by commas'
        : 'it takes only one value, so remove the other';
      throw new UsageError(`${flag}${key} is given twice; ${advice}`);
    }
    seen.set(name + key, [flag, value]);
  }
}
