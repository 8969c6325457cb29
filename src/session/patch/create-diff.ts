/** Reads a file as Git sees it, and turns an edit into a part of a patch. */
import { isUtf8 } from 'node:buffer';
import { readFileSync, realpathSync } from 'node:fs';
import { relative, sep } from 'node:path';
import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import { maskText } from '../../base/secrets/mask-text.ts';
import { PatchRefusal } from './file-edit.ts';

/** Comparing gets slow with the square of the changed lines. */
const maxChangedLines = 10_000;

export interface Original {
  /** The path in the patch. */
  name: string;
  encoding: 'utf8' | 'latin1';
  /** The byte order mark, which `text` does not have. */
  mark: string;
  text: string;
}

/** @throws PatchRefusal if Git cannot patch the file */
export function readOriginal(path: string): Original {
  const name = relative(process.cwd(), realpathSync(path)).replaceAll(sep, '/');
  if (name.startsWith('../')) throw new PatchRefusal('outside');
  const bytes = readFileSync(path);
  if (bytes.includes(0)) throw new PatchRefusal('encoding');
  const encoding = isUtf8(bytes) ? 'utf8' : 'latin1';
  const text = bytes.toString(encoding);
  const mark = text.startsWith('\ufeff') ? '\ufeff' : '';
  return { name, encoding, mark, text: text.slice(mark.length) };
}

/** @throws PatchRefusal if the diff is too large, or has a secret */
export function createDiff({ name, encoding, mark, text }: Original, edited: string): Buffer {
  const options = { context: 1, maxEditLength: maxChangedLines, headerOptions: FILE_HEADERS_ONLY };
  const [before, after] = [mark + text, mark + edited];
  const diff = createTwoFilesPatch(`a/${name}`, `b/${name}`, before, after, undefined, undefined, options);
  if (diff === undefined) throw new PatchRefusal('size');
  // Results are shared, and a line of context can have a password.
  if (maskText(diff) !== diff) throw new PatchRefusal('secret');
  return Buffer.from(diff, encoding);
}
