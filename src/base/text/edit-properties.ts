/** Changes values in a properties file, and leaves all other lines as they are. */

export const findLineEnd = (text: string): string => (text.includes('\r\n') ? '\r\n' : '\n');

/** Appends the names that the text does not have. */
export function editProperties(text: string, values: Readonly<Record<string, string>>): string {
  const lineEnd = findLineEnd(text);
  let edited = text;
  for (const [name, value] of Object.entries(values)) {
    const line = new RegExp(
      `^([ \t]*(?:export )?${name.replaceAll(/\W/g, '\\$&')}[ \t]*[=: ][ \t]*).*`,
      'gm',
    );
    if (line.test(edited)) edited = edited.replace(line, (_, start: string) => start + value);
    else edited += `${edited.endsWith('\n') ? '' : lineEnd}${name}=${value}${lineEnd}`;
  }
  return edited;
}
