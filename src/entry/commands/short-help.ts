/** `-h`: the help on one screen. `--help` lists everything. */

import { programName } from '../../base/program-name.ts';
import { formatExamples, formatTerm, getTextWidth, wrapForTerminal } from '../../session/layout.ts';
import type { CommandDefinition } from '../../session/options/command.ts';
import { listOptions, nameOnCommandLine } from '../../session/options/option.ts';
import { commandGroups } from '../extensions.ts';

type Row = readonly [term: string, help: string];

const mostExamples = 4;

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

/** `-h` of the program describes the main commands, and only names the others. */
export function formatShortOverview(description: string, examples: readonly string[]): string {
  const [main, ...others] = Object.entries(commandGroups);
  return formatPage(
    'COMMAND [options]',
    description,
    {
      'Main commands': Object.entries(main![1]).map(([name, { summary }]) => [name, summary]),
      'Other commands': others.map(([heading, group]) => [heading, Object.keys(group).join(', ')]),
    },
    examples,
    `"${programName} --help" shows what each command does, and the exit statuses.`,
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
