/** Changes values in a properties file, and leaves all other lines as they are. */
import { maskText } from '../../base/secrets/mask-text.ts';

export const findLineEnd = (text: string): string => (text.includes('\r\n') ? '\r\n' : '\n');

/** Of a placeholder such as `${TIMEOUT:45000}`, only the default changes. */
export function replaceValue(old: string, value: string): string {
  const [, start] = /^(\$\{[^:}]+:-?)[^{}]*\}\s*$/.exec(old) ?? [];
  return start === undefined ? value : `${start}${value}}`;
}

/** Adds the names that the text does not have. */
export function editProperties(text: string, values: Readonly<Record<string, string>>): string {
  const keyword = /^export /m.test(text) ? 'export ' : '';
  const added: string[] = [];
  let edited = text;
  for (const [name, value] of Object.entries(values)) {
    // Spring also accepts `properties[session.timeout.ms]`.
    const spellings = name.replaceAll(/\W/g, '\\$&').replace(/(?<=\.properties)\\\.(.+)/, '[.[]+$1]?');
    const line = new RegExp(`^([ \t]*(?:export )?${spellings}[ \t]*[=: ][ \t]*)(.*)`, 'gm');
    if (line.test(edited)) edited = edited.replace(line, (_, start, old) => start + replaceValue(old, value));
    else added.push(`${keyword}${name}=${value}${findLineEnd(text)}`);
  }
  return added.length === 0 ? edited : insert(edited, added);
}

/** Inserts near the end, but not beside a secret, which a patch would show as context. */
function insert(text: string, added: readonly string[]): string {
  const entries = text.split(/(?<=\n)(?<!\\\r?\n)/);
  const isPublic = (entry = ''): boolean => maskText(entry) === entry;
  const at =
    1 +
    entries.findLastIndex((entry, i) => entry.endsWith('\n') && isPublic(entry) && isPublic(entries[i + 1]));
  return entries.toSpliced(at, 0, ...added).join('');
}
