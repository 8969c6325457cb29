/** The checksums of the files that a rehearsal was given. */

import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { maskSetting } from '../../base/secrets/mask-settings.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { secretEnding } from '../../base/secrets/names.ts';
import { shortenPath } from '../../base/shorten-path.ts';
import type { InputFile } from './model/upgrade-json.ts';

/** @param paths by option */
export const describeInputFiles = (paths: Readonly<Record<string, string | undefined>>): InputFile[] =>
  Object.entries(paths).flatMap(([option, path]) =>
    path === undefined ? [] : { option, path: shortenPath(resolve(path)), ...computeChecksum(path) },
  );

/**
 * Leaves out the lines that have secrets. Teams keep such files as templates, so a reader can know all other
 * lines, and could test guesses of a password against a checksum of the whole file.
 */
function computeChecksum(path: string): Pick<InputFile, 'sha256' | 'secretLines'> {
  // A pipe was emptied when it was read, and opening it again can block.
  if (/^\/dev\/(stdin|fd\/)/.test(path) || !statSync(path, { throwIfNoEntry: false })?.isFile()) return {};
  // Latin-1 keeps every byte.
  const lines = readFileSync(path, 'latin1').split(/(?<=\n)/);
  const secretLines = findSecretLines(lines);
  const kept = lines.filter((_, i) => !secretLines.has(i + 1));
  const sha256 = createHash('sha256').update(kept.join(''), 'latin1').digest('hex');
  return { sha256, ...(secretLines.size > 0 && { secretLines: [...secretLines] }) };
}

const secretSetting = new RegExp(
  [
    String.raw`${secretEnding}["']?\s*[=:]\s*\S`,
    // A properties file can separate the value with a space.
    String.raw`^\s*[\w.-]*${secretEnding}\s+\S`,
    // Bitnami's chart has lists of passwords.
    'passwords:$',
    // In Kubernetes, the value of a variable is in the next line.
    String.raw`\bname: \S*${secretEnding}["']?$`,
  ].join('|'),
  'i',
);

/** Results also hide the value of a setting that they do not know, such as that of a plug-in. */
function hasSecret(line: string): boolean {
  const [, key, value] = /^\s*([a-z][\w-]*\.[\w.-]+)\s*[=:]\s*(.+)/.exec(line) ?? [];
  const isHidden = key !== undefined && maskSetting(key, value!) !== value;
  return isHidden || secretSetting.test(line) || maskText(line) !== line;
}

/** `kafka-topics.sh` prints too many of these lines to search each for secrets. */
const partitionLine = /^\s*Topic: \S+\s+Partition: \d/;

/** @returns the numbers of the lines, from 1 */
function findSecretLines(lines: readonly string[]): Set<number> {
  const found = new Set<number>();
  let secretIndent = Infinity;
  let isContinued = false;
  for (const [i, bytes] of lines.entries()) {
    // In UTF-16, every other byte is 0.
    const line = bytes.replaceAll('\0', '').trimEnd();
    // The items of a list can have the same indentation as its key.
    const indent = line.search(/\S/) + (/^\s*- /.test(line) ? 0.5 : 0);
    if (indent < 0 || partitionLine.test(line)) continue;
    // A value goes on after a backslash, and in the lines that YAML indents further.
    if (!isContinued && indent <= secretIndent) secretIndent = Infinity;
    if (secretIndent === Infinity && hasSecret(line)) secretIndent = indent;
    if (secretIndent !== Infinity) found.add(i + 1);
    isContinued = line.endsWith('\\');
  }
  return found;
}
