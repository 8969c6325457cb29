/** Turns the edit of a file into a part of a patch. */
import { isUtf8 } from 'node:buffer';
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { relative, sep } from 'node:path';
import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import { UsageError } from '../../base/errors.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import type { FileEdit } from './file-edit.ts';

/** Comparing gets slow with the square of the changed lines. */
const maxChangedLines = 10_000;

/** @returns undefined if the file cannot be changed safely. The answer lists the changes in any case. */
export function createDiff(edit: FileEdit): Buffer | undefined {
  // A pipe cannot be read again.
  if (edit.covers.length === 0 || !statSync(edit.path, { throwIfNoEntry: false })?.isFile()) return undefined;
  const name = relative(process.cwd(), realpathSync(edit.path)).replaceAll(sep, '/');
  const bytes = readFileSync(edit.path);
  // Git patches neither files outside of the folder nor UTF-16.
  if (name.startsWith('../') || bytes.includes(0)) return undefined;
  const encoding = isUtf8(bytes) ? 'utf8' : 'latin1';
  const text = bytes.toString(encoding);
  const mark = text.startsWith('\ufeff') ? '\ufeff' : '';
  const edited = edit.editors
    .values()
    .map((editor) => mark + editor(text.slice(mark.length)))
    .find((each) => each !== text && isAccepted(edit, each));
  if (edited === undefined) return undefined;

  const options = { context: 1, maxEditLength: maxChangedLines, headerOptions: FILE_HEADERS_ONLY };
  const diff = createTwoFilesPatch(`a/${name}`, `b/${name}`, text, edited, undefined, undefined, options);
  // Results are shared, and a line of context can have a password.
  return diff !== undefined && maskText(diff) === diff ? Buffer.from(diff, encoding) : undefined;
}

function isAccepted({ isCorrect }: FileEdit, edited: string): boolean {
  try {
    return isCorrect(edited.replace('\ufeff', '').replaceAll('\r\n', '\n'));
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
}
