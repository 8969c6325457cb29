/** Tab-separated values that are safe to open in a spreadsheet, a terminal or a browser. */
export const formatTsvRow = (cells: readonly (string | number | null | undefined)[]): string =>
  `${cells.map((cell) => (typeof cell === 'string' ? escapeCell(cell) : cell)).join('\t')}\n`;

/**
 * Control characters and angle brackets become escapes such as `\x3c`. A leading apostrophe keeps a
 * spreadsheet from reading the cell as a formula.
 */
const escapeCell = (text: string): string =>
  text
    .replaceAll(/[\p{Cc}<>]/gu, (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`)
    .replace(/^[=+\-@]/, "'$&");
