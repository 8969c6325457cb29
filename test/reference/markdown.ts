export const formatNames = (names: readonly string[]): string =>
  names.map((name) => `\`${name}\``).join(', ');

/** Turns a text for the terminal into Markdown. */
export const formatPlainText = (text: string): string =>
  text.replaceAll(/[*<]|__/g, '\\$&').replaceAll(/(?<=^|[ (])--[a-z][a-z-]*/g, '`$&`');

/** Unlike `renderMarkdown`, it keeps the code and the links in its cells. */
export function formatTable(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  const formatRow = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`.replaceAll(/\s+/g, ' ');
  return [formatRow(heads), `${'|---'.repeat(heads.length)}|`, ...rows.map(formatRow)].join('\n');
}
