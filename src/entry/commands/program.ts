/** The command line: makes commands of their definitions, and sentences of their errors. */

import { Command, CommanderError, Help, Option } from 'commander';
import { explainError } from '../../base/defect.ts';
import { causes, exitStatus, UsageError } from '../../base/errors.ts';
import { formatCommand } from '../../base/format-command.ts';
import { programName } from '../../base/program-name.ts';
import { rememberNamedSecrets, rememberSecretsIn } from '../../base/secrets/known-secrets.ts';
import { rememberSecrets } from '../../base/secrets/mask-data.ts';
import { maskLines } from '../../base/secrets/mask-text.ts';
import { wrapText } from '../../base/text/words.ts';
import { version } from '../../base/version.ts';
import { describeInterrupted, findInterrupted, hasFaults } from '../../drivers/attached/damage-file.ts';
import { formatExamples, formatTerm, getTerminalWidth, wrapForTerminal } from '../../session/layout.ts';
import type { CommandDefinition, Terminal, TypedCommand } from '../../session/options/command.ts';
import {
  isOption,
  listOptions,
  nameOnCommandLine,
  type Option as OptionOfUser,
} from '../../session/options/option.ts';
import { listStandIns } from '../../session/options/values.ts';
import { findProjectFile, projectFileName } from '../../session/project/find-file.ts';
import { commandGroups, commands, extensions, loadExtensions, loadResults } from '../extensions.ts';
import type { CommandName } from './definitions/index.ts';
import { findHint } from './hints.ts';
import { refuseIgnoredOptions } from './ignored-options.ts';
import { loadCommand } from './load-command.ts';
import { formatShortHelp, formatShortOverview } from './short-help.ts';

/** @returns the exit status */
export async function runProgram(args: readonly string[], unmasked: Terminal): Promise<number> {
  rememberNamedSecrets(process.env);
  rememberSecretsIn(formatCommand(args));
  const rest = args.includes('--') ? args.slice(args.indexOf('--') + 1) : [];
  const terminal: Terminal = { ...unmasked, rest, say: maskLines(unmasked.say) };
  let status: number = exitStatus.passed;
  // Commander does not tell the two flags apart.
  const help = {
    isHelpShort: args.includes('-h') && !args.includes('--help'),
    showsAllCommands: /^(help|--help|-h) --all$/.test(args.join(' ')),
  };
  const program = createProgram(async (name, { config, ...request }, typed) => {
    rememberSecrets(request);
    const { repairs, cleansUp, isQuick, readsResults, ignoresProject } = commands[name]!;
    if (!isQuick) await (readsResults ? loadResults() : loadExtensions());
    if (!isQuick && !repairs)
      for (const each of findInterrupted().filter(hasFaults)) terminal.say(describeInterrupted(each));
    if (cleansUp && !('dryRun' in request)) for (const each of extensions) await each.cleanUp?.(terminal.say);
    for (const [key, option] of listOptions(commands[name]!.options ?? {})) {
      const [, text] = typed.options.findLast(([flag]) => flag === nameOnCommandLine(key, option)) ?? [];
      for (const line of listStandIns(option, text)) terminal.say(wrapForTerminal(line));
    }
    const hasProject = readsProjectFile(commands[name]!) && !ignoresProject?.(request);
    const path = hasProject ? findProjectFile(config) : undefined;
    // The request fits, because commander has it from the definition.
    const act = async (values: object, own: Terminal): Promise<number> =>
      await (await loadCommand[name]!())[name]!(values as never, own);
    if (path === undefined) status = await act(request, { ...terminal, typed });
    else {
      const { executeWithProject } = await import('./with-project.ts');
      status = await executeWithProject(path, request, { ...terminal, typed }, act);
    }
  }, help);
  // For `help rnu`, commander would print the general help instead of suggesting a command.
  const isUnknownTopic =
    args[0] === 'help' && /^(?!help$)\w/.test(args[1] ?? '') && !Object.hasOwn(commands, args[1]!);
  const words = help.showsAllCommands ? ['--help'] : isUnknownTopic ? [args[1]!] : args;
  try {
    await program.parseAsync(words, { from: 'user' });
    return status;
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return exitStatus.passed;
    // Commander has already printed the help, which is all there is to say.
    if (error instanceof CommanderError && error.code === 'commander.help') return exitStatus.usage;
    const messages =
      error instanceof CommanderError ? await explainUsage(error, program, words) : explain(error);
    for (const message of messages) terminal.say(wrapForTerminal(message));
    const isUsage = error instanceof CommanderError || causes(error)[0] instanceof UsageError;
    return isUsage ? exitStatus.usage : exitStatus.inconclusive;
  }
}

const readsProjectFile = ({ setup, listsSuites = false }: CommandDefinition): boolean =>
  setup !== undefined || listsSuites;

async function explainUsage(
  error: CommanderError,
  { commands }: Command,
  args: readonly string[],
): Promise<string[]> {
  const names = commands.map((each) => each.name());
  const hint = await findHint(error, args, commands);
  const [name = ''] = args;
  return [
    hint ?? error.message.replace(/^error: /, '').replace(/\n\(Did you mean (.*)\)$/, '; did you mean $1'),
    names.includes(name)
      ? `"${programName} ${name} --help" shows all options`
      : `"${programName} help --all" shows all commands`,
  ];
}

function explain(error: unknown): string[] {
  const [cause, ...further] = causes(error);
  return [explainError(cause), ...further.map(({ message }) => message)];
}

/** @param act gets the arguments and options of the command that the user has chosen */
export function createProgram(
  act: (command: CommandName, request: { config?: string | false }, typed: TypedCommand) => Promise<void>,
  { isHelpShort = false, showsAllCommands = false } = {},
): Command {
  const width = getTerminalWidth();
  const program = new Command(programName)
    .description(
      'Boots real Kafka clusters in containers, breaks them, and measures the impact: how long writes and reads were unavailable, which errors clients saw, and whether any acknowledged record was lost. It can also test an existing cluster.',
    )
    .usage('COMMAND [options]')
    .version(version, '-V, --version')
    .addHelpOption(new Option('-h, --help').hideHelp())
    .configureHelp({
      subcommandTerm: (command) => command.name(),
      commandUsage: (command) =>
        wrapText(new Help().commandUsage(command), width - 'Usage: '.length).join('\n       '),
      boxWrap: (text) => wrapText(text, width).join('\n'),
      formatItem: (term, termWidth, description) => formatTerm(term, termWidth, description, width),
    })
    .configureOutput({ outputError: () => {} })
    .exitOverride();
  if (showsAllCommands) {
    const examples = ['run kill-leader', 'run --suite core', 'init localhost:9092', 'run -h', '--version'];
    const statuses = exitStatuses.map(([code, meaning]) => formatTerm(code, 2, meaning, width));
    program.addHelpText('after', [formatExamples(examples), '\nExit status:', ...statuses].join('\n'));
  }
  // Commander would list --version above the commands, so the examples show it instead.
  for (const option of program.options) option.hideHelp();
  for (const [heading, definitions] of Object.entries(commandGroups)) {
    program.commandsGroup(heading);
    for (const [name, definition] of Object.entries(definitions)) {
      const command = defineCommand(program.command(name), definition, isHelpShort);
      const getTyped = recordTyped(command);
      command.action((...given) => {
        rejectOptionsOfNpm(command);
        refuseIgnoredOptions(command, definition, getTyped());
        const args = command.registeredArguments.map((argument, i) => [argument.name(), given[i]]);
        const [twice] = args.find(([key, value]) => value !== undefined && key in command.opts()) ?? [];
        if (twice !== undefined)
          throw new UsageError(
            `--${twice} and the positional argument specify the same thing; remove one of them`,
          );
        return act(name as CommandName, { ...Object.fromEntries(args), ...command.opts() }, getTyped());
      });
    }
  }
  // This comes after the commands, because they inherit the help of the program when they are added.
  if (!showsAllCommands)
    program.configureHelp({ formatHelp: () => formatShortOverview(program.description()) });
  return program
    .commandsGroup('Help:')
    .helpCommand('help [command]', 'Show the options of a command, with examples.');
}

/**
 * npm keeps the options that stand before `--`. Without its --dry-run, a run would boot clusters.
 * @throws UsageError if npm has an option of the command
 */
function rejectOptionsOfNpm(command: Command): void {
  if (process.env.npm_lifecycle_event !== 'chaos') return;
  const taken = command.options.find(({ long }) => {
    const name = long!.replace(/^--(no-)?/, '').replaceAll('-', '_');
    // Many people have these in their .npmrc, or in the environment of CI.
    return !['before', 'yes'].includes(name) && process.env[`npm_config_${name}`] !== undefined;
  });
  if (taken === undefined) return;
  throw new UsageError(
    `npm treated ${taken.long} as its own option and did not pass it to kafka-chaos; put "--" before the command: ${programName} ${command.name()} …`,
  );
}

const exitStatuses = [
  ['0', 'passed'],
  ['1', 'failed'],
  ['2', 'inconclusive, interrupted, or the machine is not ready'],
  ['64', 'invalid command line or input file'],
] as const;

function defineCommand(command: Command, definition: CommandDefinition, isHelpShort: boolean): Command {
  const { summary, details = '', examples, options = {}, commonOptions = {} } = definition;
  command.summary(summary).description(`${summary} ${details}`.trim());
  if (isHelpShort) command.configureHelp({ formatHelp: () => formatShortHelp(command.name(), definition) });
  else command.addHelpText('after', formatExamples(examples));
  for (const [name, meaning] of Object.entries(definition.arguments ?? {})) command.argument(name, meaning);
  const byName = new Map(listOptions(options));
  command.optionsGroup('Common options:');
  for (const name of Object.keys(commonOptions)) addOption(command, name, byName.get(name)!);
  for (const [key, entry] of Object.entries(options)) {
    command.optionsGroup(isOption(entry) ? 'Options:' : key);
    for (const [name, option] of listOptions({ [key]: entry })) {
      if (!(name in commonOptions)) addOption(command, name, option);
    }
  }
  if (readsProjectFile(definition)) {
    command
      .optionsGroup('Project file:')
      .option('--config <file>', `project file to read (default: ${projectFileName} in the current folder)`)
      .option('--no-config', 'ignore the project file');
  }
  return command;
}

/** Records the options while commander parses them. Call the returned function after that. */
export function recordTyped(command: Command): () => TypedCommand {
  const options: TypedCommand['options'] = [];
  for (const option of command.options) {
    command.on(`option:${option.name()}`, (value?: string) => options.push([option.long!, value]));
  }
  return () => ({
    name: command.name(),
    options,
    known: command.options.map(({ long }) => long!),
    args: command.registeredArguments.map((argument) => argument.name()),
  });
}

function addOption(command: Command, name: string, option: OptionOfUser): void {
  const { takes, help, isList, read } = option;
  const flag = nameOnCommandLine(name, option);
  const added = new Option(takes === undefined ? flag : `${flag} ${takes}`, help);
  if (takes !== undefined) {
    added.argParser<unknown>((text, before) => {
      const value = read(text, flag);
      return isList && Array.isArray(before) ? before.concat(value) : value;
    });
  }
  command.addOption(added);
}
