/** A bare `list`: the basic failures, a night and the groups, on two screens. */

import { programName } from '../../base/program-name.ts';
import { wrapText } from '../../base/text/words.ts';
import { findShownCounterparts, isOfNight } from '../../runner/experiment/counterparts.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import type { Entry } from '../../session/extension.ts';
import { getTextWidth, wrapForTerminal } from '../../session/layout.ts';
import { formatEntries, listGroups } from './list-entries.ts';

/** @param entries of the same experiments, with their groups */
export function formatOverview(experiments: readonly Experiment[], entries: readonly Entry[]): string {
  const shownInstead = findShownCounterparts(experiments);
  const shown = experiments.filter(({ name }) => !shownInstead.has(name));
  const core = shown.filter(({ suites }) => suites.includes('core'));
  const night = shown.filter((each) => isOfNight(each) && !core.includes(each)).map(({ name }) => name);
  const width = getTextWidth();
  return [
    wrapForTerminal(`The basic failures ("${programName} run --suite core"):`),
    formatEntries(
      core.map(({ name, shows }) => ({ name, summary: shows })),
      width,
    ),
    '',
    wrapForTerminal(
      `Your nightly test, a "night", is "${programName} run" in a project, after "init". It runs the suite essentials with your own settings, clients, service and limits. That suite has the failures above, and these:`,
    ),
    ...wrapText(night.join(', '), width - 2).map((line) => `  ${line}`),
    '',
    wrapForTerminal(
      `All ${entries.length} experiments, by group ("${programName} list experiments [GROUP]"):`,
    ),
    ...formatGroups(entries, shownInstead),
    '',
    wrapForTerminal(`To find a failure, describe it: "${programName} list broker runs out of heap".`),
  ].join('\n');
}

/** One line for each group. Scripts look for names in this output, so a pipe gets all of them. */
function formatGroups(entries: readonly Entry[], hidden: ReadonlyMap<string, unknown>): string[] {
  const groups = listGroups(entries);
  const nameWidth = Math.max(...groups.map(([group = '']) => group.length));
  return groups.map(([group = '', members]) => {
    const names = members.map(({ name }) => name);
    const format = (some: readonly string[]): string => {
      const more = names.length - some.length;
      return `  ${group.padEnd(nameWidth)}  ${[...some, ...(more > 0 ? [`${more} more`] : [])].join(', ')}`;
    };
    if (!process.stdout.isTTY) return format(names);
    const examples = names.filter((name) => !hidden.has(name));
    while (examples.length > 1 && format(examples).length > getTextWidth()) examples.pop();
    return format(examples);
  });
}
