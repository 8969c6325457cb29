/** Finds and adds values in properties files and in files of environment variables. */
import { type Pair, parseLines } from 'dot-properties';
import { maskText } from '../../base/secrets/mask-text.ts';
import { documentSeparator } from '../../kafka/access/spring/config-files.ts';
import { isBrokerEnvironment } from '../../kafka/setup/broker-environment.ts';
import { findLineEnd, PatchRefusal, type WrittenValue } from './file-edit.ts';

const shellKeyword = /^[ \t]*(?:export +|declare -x )/gm;

export function listProperties(text: string): (WrittenValue & { line: string })[] {
  const separators = Array.from(text.matchAll(documentSeparator), ({ index }) => index);
  const withoutKeywords = text.replaceAll(shellKeyword, (keyword) => ' '.repeat(keyword.length));
  return parseLines(withoutKeywords, true)
    .filter((node): node is Required<Pair> => node.type === 'PAIR')
    .map(({ key, range: [start, , from, to] }) => ({
      name: key,
      document: separators.filter((offset) => offset < start).length,
      from,
      to,
      line: text.slice(text.lastIndexOf('\n', start) + 1, to),
    }));
}

/** Adds a line directly after another setting, so that each comment stays above the line that it explains. */
export function addProperty(text: string, document: number, name: string, value: string): string {
  const isScript = isBrokerEnvironment(text);
  const neighbours = listProperties(text).filter(
    (each) => each.document === document && (!isScript || isPlainAssignment(each.line)),
  );
  // A patch shows the lines before and after the new line.
  const neighbour =
    neighbours.findLast(({ line, to }) => {
      const context = line + text.slice(to).split('\n', 2).join('\n');
      return maskText(context) === context;
    }) ?? neighbours.at(-1);
  if (neighbour === undefined) throw new PatchRefusal('layout');
  const { line, to } = neighbour;
  const keyword = line.match(shellKeyword)?.[0] ?? '';
  return `${text.slice(0, to)}${findLineEnd(text)}${keyword}${name}=${value}${text.slice(to)}`;
}

/** Other lines of a script can be in a condition, begin a value of several lines, or start the broker. */
const isPlainAssignment = (line: string): boolean =>
  /^(export +|declare -x )?KAFKA_\w+=("[^"]*"|'[^']*'|[^\s"']*)\s*(#.*)?$/.test(line);
