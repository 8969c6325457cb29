/** Reads as much of a command line as is possible without a shell. */
import { split } from 'shlex';

const word = /(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\;&|()<>])+/gs;
const quoted = /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/gs;
const hereDocument = /(?<=<<-? *['"]?(\w+)\b['"]?[^\n]*\n).*?^\t*\1$/gms;

/** The words with their quotes and their positions. The text of a here-document has none. */
export const listShellWords = (line: string): RegExpExecArray[] => [
  ...line.replaceAll(hereDocument, (text) => ' '.repeat(text.length)).matchAll(word),
];

/** @returns the program and its arguments; undefined if the line needs a shell, as for a pipe */
export function splitPlainCommand(line: string): string[] | undefined {
  const unquoted = line.replaceAll(quoted, (_all, _single, double = '') => (/[$`]/.test(double) ? '$' : '_'));
  if (/^\w+=|[;&|()<>$`*~#'"\n]/.test(unquoted) || line.includes('\\\n')) return undefined;
  return split(line);
}
