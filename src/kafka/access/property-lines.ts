/**
 * Java reads any line of a properties file as a setting, also the rest of a password that an editor has
 * wrapped.
 */
import { type Pair, parseLines } from 'dot-properties';
import { lineError } from '../../base/text/parse-yaml.ts';

export interface WrittenSetting {
  key: string;
  value: string;
  /** Where it begins in the text. */
  offset: number;
}

/**
 * The comments and headings of INI files, and what surrounds text that was copied from a page or a terminal.
 */
const decoration = /^(;|\/\/|\[.*\]$|```|~~~|---|\$ |\S+@\S+[$#] )/;
const dottedName = /^%?[a-z][\w-]*\.\S/;
const ownPlainName = /^(acks|retries|listeners|port|clusters|topics|groups)$/;

export const findLine = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** The settings in the order of the file. */
export function parseProperties(text: string): WrittenSetting[] {
  return (
    parseLines(text, true)
      .filter((node): node is Required<Pair> => node.type === 'PAIR')
      .filter(({ range }) => !decoration.test(text.slice(range[0], range[3]).trim()))
      // Kafka trims values, too.
      .map(({ key, value, range }) => ({ key, value: value.trim(), offset: range[0] }))
  );
}

/**
 * The message has no part of the line, because it could be a password.
 * @param plainName matches the names without a dot that this kind of file can have besides Kafka's own
 * @throws UsageError with the first line that is no setting
 */
export function refuseStrayLines(text: string, plainName: RegExp): void {
  const isSetting = ({ key, value, offset }: WrittenSetting, before: WrittenSetting | undefined): boolean => {
    const hasSeparator = /^[ \t]*[=:]/.test(text.slice(offset + key.length));
    // A space is a valid separator too, but it cannot tell a setting from prose.
    if (dottedName.test(key) || ownPlainName.test(key)) return hasSeparator || /^\S+$/.test(value);
    const isBase64 = /^=*$/.test(value) && /^(?=.*[A-Z\d])[^_]+$/.test(key);
    const isMissingSecret =
      before?.value === '' && /password|secret|jaas/i.test(before.key) && /[A-Z\d]/.test(key);
    return hasSeparator && plainName.test(key) && !isBase64 && !isMissingSecret;
  };
  const stray = parseProperties(text).find((each, index, all) => !isSetting(each, all[index - 1]));
  if (stray !== undefined)
    throw lineError(
      findLine(text, stray.offset),
      'this is not a setting in the form key=value; if it belongs to the line above, join the two lines, and otherwise remove it',
    );
}
