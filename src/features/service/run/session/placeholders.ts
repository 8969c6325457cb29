/** The words in capitals that `init` leaves in the lines for a Compose project, for the team to replace. */

import { UsageError } from '../../../../base/errors.ts';
import type { Flags } from '../../../../session/installed.ts';
import { nameOnCommandLine } from '../../../../session/options/option.ts';

/** Each counts only where `init` writes it, because SQL and shell commands have such words too. */
const placeholders: readonly [option: keyof Flags, pattern: RegExp][] = [
  ['service', /^SERVICE$/g],
  ['serviceCommand', /^COMMAND$/g],
  ['afterStart', /(?<=-d '?@)FILE(?![\w./-])/g],
  ['input', /^TOPIC$|(?<=:\d+\/)PATH$/g],
  ['inputCommand', /^SERVICE(?=: )|(?<=^[\w.-]+: )COMMAND$/g],
  ['store', /^SERVICE$/g],
  ['output', /^TOPIC$/g],
  ['outputCommand', /^COMMAND$|(?<=select )COLUMN\b|(?<=-d |from )DATABASE\b|(?<=from (\w+\.)?)TABLE(?=')/g],
];

/** @throws UsageError that names all placeholders that are left */
export function refusePlaceholders(flags: Flags): void {
  if (flags.compose === undefined) return;
  const unfilled = placeholders.flatMap(([option, pattern]) => {
    const words = [flags[option] ?? []].flat().flatMap((value) => String(value).match(pattern) ?? []);
    return words.length === 0 ? [] : `${words.join(', ')} in ${nameOnCommandLine(option)}`;
  });
  if (unfilled.length > 0)
    throw new UsageError(
      `the lines that init proposed are not filled in yet; replace ${unfilled.join(' and ')}`,
    );
}
