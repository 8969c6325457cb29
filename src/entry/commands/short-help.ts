/** The help on one screen: that of the program, and `-h` of a command, whose `--help` lists everything. */

import { programName } from '../../base/program-name.ts';
import { formatExamples, formatTerm, getTextWidth, wrapForTerminal } from '../../session/layout.ts';
import type { CommandDefinition } from '../../session/options/command.ts';
import { listOptions, nameOnCommandLine } from '../../session/options/option.ts';
import { commands } from '../extensions.ts';

type Row = readonly [term: string, help: string];

const mostExamples = 4;

const commandsOfJobs = {
  'Test your setup every night': ['init', 'run', 'list'],
  'Validate an upgrade': ['upgrade', 'watch'],
  'Compare timeouts': ['recommend', 'sweep'],
};

/** Aligns the summaries of all jobs. */
const nameWidth = Math.max(...Object.values(commandsOfJobs).flatMap((names) => names.map((n) => n.length)));

const examplesOfJobs = [
  'run kill-leader',
  'init localhost:9092',
  'init --ci github',
  'upgrade --from 3.9.2 --to 4.4.0',
  'recommend --max-outage 15s --topics topics.txt',
];

export function formatShortHelp(command: string, definition: CommandDefinition): string {
  const { summary, examples, options = {}, commonOptions, arguments: args = {} } = definition;
  const byName = new Map(listOptions(options));
  const rows = Object.keys(commonOptions ?? Object.fromEntries(byName)).map((name): Row => {
    const option = byName.get(name)!;
    return [`${nameOnCommandLine(name, option)} ${option.takes ?? ''}`, commonOptions?.[name] ?? option.help];
  });
  const usage = [command, ...(rows.length === 0 ? [] : ['[options]']), ...Object.keys(args)].join(' ');
  return formatPage(
    usage,
    summary,
    { Arguments: Object.entries(args), [commonOptions ? 'Common options' : 'Options']: rows },
    examples.slice(0, mostExamples),
    `"${programName} ${command} --help" shows ${commonOptions ? 'all options' : 'the full help'}.`,
  );
}

/** The help without a command has only what the three jobs need. `help --all` lists every command. */
export function formatShortOverview(description: string): string {
  return formatPage(
    'COMMAND [options]',
    description,
    Object.fromEntries(
      Object.entries(commandsOfJobs).map(([job, names]) => [
        job,
        names.map((name): Row => [name.padEnd(nameWidth), commands[name]!.summary]),
      ]),
    ),
    examplesOfJobs,
    `"${programName} COMMAND -h" shows the options of a command.\n"${programName} help --all" shows all commands, and the exit statuses.`,
  );
}

function formatPage(
  usage: string,
  summary: string,
  sections: Readonly<Record<string, readonly Row[]>>,
  examples: readonly string[],
  pointer: string,
): string {
  return [
    wrapForTerminal(`Usage: ${programName} ${usage}`),
    `\n${wrapForTerminal(summary)}`,
    ...Object.entries(sections).flatMap(([heading, rows]) => formatSection(heading, rows)),
    formatExamples(examples),
    `\n${wrapForTerminal(pointer)}\n`,
  ].join('\n');
}

function formatSection(heading: string, rows: readonly Row[]): string[] {
  if (rows.length === 0) return [];
  const termWidth = Math.max(...rows.map(([term]) => term.length));
  return [`\n${heading}:`, ...rows.map(([term, help]) => formatTerm(term, termWidth, help, getTextWidth()))];
}
