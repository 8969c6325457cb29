/** Reads text files that people give to the program, as editors, Windows and terminals save them. */

import { isUtf8 } from 'node:buffer';
import { closeSync, openSync, readSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { deferPackage } from '../defer.ts';
import { UsageError } from '../errors.ts';

const encodings = deferPackage<typeof import('@exodus/bytes/encoding-lite.js')>(
  '@exodus/bytes/encoding-lite.js',
);

/** What files of other kinds begin with, one character for each byte. */
const otherKinds: readonly (readonly [beginnings: readonly string[], advice: string])[] = [
  [['PK\x03\x04'], 'a ZIP archive or an Office document; save its content as text'],
  [['\x1f\x8b', 'BZh', '\xfd7zXZ', '7z\xbc\xaf', '\x28\xb5\x2f\xfd'], 'an archive; unpack it first'],
  [['%PDF-'], 'a PDF document; save its content as text'],
  [['{\\rtf'], 'an RTF document; save it as plain text'],
  [['<!doctype html', '<!DOCTYPE html', '<html'], 'a web page; download the file itself'],
];
/** All but tabs and line ends. */
const controlCharacter = /(?![\t-\r])\p{Cc}/u;
/** The same without those from 0x80 on: other encodings have letters there, for example in a comment. */
const controlCharacterInLatin1 = /(?![\t-\r\u0080-\u009f])\p{Cc}/u;
const conflictMarker = /^(<{7}|>{7})( |$)/m;

export interface TextFileOptions {
  /** Begins each error message; by default the path. */
  name?: string;
  /** Accept ISO 8859-1, the encoding of Java's properties files, if the file is not UTF-8. */
  allowLatin1?: boolean;
  allowEmpty?: boolean;
  /** Accept what logrotate leaves behind: gzip, and the NUL bytes of `copytruncate`. */
  isLog?: boolean;
  /** By default 32: `kafka-topics.sh --describe` prints 100 bytes for a partition. */
  maxMegabytes?: number;
}

/**
 * Reads UTF-8, and UTF-16 with its byte-order mark. Lines end with \n, and the colours of a
 * terminal are left out.
 * @throws UsageError with one sentence if the file cannot be read, is empty, too large, no text, or has a
 * merge conflict
 */
export const readTextFile = (file: string, options?: TextFileOptions): string =>
  readEncodedText(file, options).text;

export interface EncodedText {
  text: string;
  /** Whether other programs can take the file for ISO 8859-1: it is UTF-8, and no byte-order mark says so. */
  isUnmarkedUtf8: boolean;
}

/** Like `readTextFile`, for formats with another encoding than UTF-8. */
export function readEncodedText(
  file: string,
  {
    name = file,
    allowLatin1 = false,
    allowEmpty = false,
    isLog = false,
    maxMegabytes = 32,
  }: TextFileOptions = {},
): EncodedText {
  const refuse = (reason: string) => new UsageError(`${name}: ${reason}`);
  const maxBytes = maxMegabytes * 1e6;
  const stored = readStart(file, maxBytes, refuse);
  if (stored.length > maxBytes) throw refuse(`the file is larger than ${maxMegabytes} MB`);
  const bytes = isLog ? removeHoles(unzip(stored, maxBytes, refuse)) : stored;
  const start = bytes.toString('latin1', 0, 300);
  const other = otherKinds.find(([beginnings]) => beginnings.some((each) => start.startsWith(each)));
  if (other !== undefined) throw refuse(`this is ${other[1]}`);
  // As Java reads resource bundles. A byte-order mark overrides the encoding.
  const text = encodings.legacyHookDecode(bytes, allowLatin1 && !isUtf8(bytes) ? 'latin1' : 'utf-8');
  // `cat` leaves byte-order marks in the middle.
  const content = stripVTControlCharacters(text.replaceAll('\ufeff', '').replaceAll(/\r\n?/g, '\n'));
  const binary = allowLatin1 ? controlCharacterInLatin1 : controlCharacter;
  const findLine = (index: number): number => content.slice(0, index).split('\n').length;
  if (binary.test(content))
    throw refuse('this is not a text file in UTF-8, or in UTF-16 with a byte-order mark');
  if (!isUtf8(bytes) && content.includes('\ufffd'))
    throw refuse(`line ${findLine(content.indexOf('\ufffd'))} is not UTF-8; save the file as UTF-8`);
  if (content.trim() === '' && !allowEmpty) throw refuse('the file is empty');
  const conflict = isLog ? -1 : content.search(conflictMarker);
  if (conflict !== -1) throw refuse(`line ${findLine(conflict)} marks a merge conflict; resolve it first`);
  const isMarked = start.startsWith('\xef\xbb\xbf');
  return { text: content, isUnmarkedUtf8: isUtf8(bytes) && !isMarked };
}

/** Reads one byte more than allowed, so that an endless pipe ends too. */
function readStart(file: string, maxBytes: number, refuse: (reason: string) => UsageError): Buffer {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(file, 'r');
    // It grows, because a buffer of the largest size would cause a full garbage collection for each file.
    let bytes = Buffer.allocUnsafe(Math.min(16_384, maxBytes + 1));
    let length = 0;
    for (let count = 1; count > 0 && length <= maxBytes; length += count) {
      if (length === bytes.length) bytes = Buffer.concat([bytes], Math.min(4 * length, maxBytes + 1));
      count = readSync(descriptor, bytes, { offset: length });
    }
    return bytes.subarray(0, length);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') throw refuse('there is no such file');
    throw refuse(code === 'EISDIR' ? 'this is a folder' : message);
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function unzip(bytes: Buffer, maxBytes: number, refuse: (reason: string) => UsageError): Buffer {
  if (bytes.toString('hex', 0, 2) !== '1f8b') return bytes;
  try {
    return gunzipSync(bytes, { maxOutputLength: maxBytes });
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE';
    throw refuse(
      isTooLarge ? `its content is larger than ${maxBytes / 1e6} MB` : 'the archive is corrupt or incomplete',
    );
  }
}

/** Shorter runs of NUL bytes occur in UTF-16. */
const holeStart = '\0\0\0\0';

/**
 * Replaces each hole with a line break. A regular expression can overflow the stack on a hole of megabytes.
 */
function removeHoles(bytes: Buffer): Buffer {
  const parts: Buffer[] = [];
  let from = 0;
  for (let hole = bytes.indexOf(holeStart); hole !== -1; hole = bytes.indexOf(holeStart, from)) {
    parts.push(bytes.subarray(from, hole), Buffer.from('\n'));
    from = hole;
    while (bytes[from] === 0) from++;
  }
  return parts.length === 0 ? bytes : Buffer.concat([...parts, bytes.subarray(from)]);
}
