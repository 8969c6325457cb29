import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { readTextFile, type TextFileOptions } from '../../../src/base/text/read-text-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'read-text-file-'));
afterAll(() => rmSync(folder, { recursive: true }));

function read(content: string | Buffer, options?: TextFileOptions) {
  const file = join(folder, 'file');
  writeFileSync(file, content);
  return readTextFile(file, { name: 'mine', ...options });
}

const text = '# Größe, 大小\nretention.ms=1000\r\n';
const notText = 'this is not a text file in UTF-8, or in UTF-16 with a byte-order mark';
const utf16le = Buffer.from(text, 'utf16le');
const utf16be = Buffer.from(utf16le).swap16();

test.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a byte-order mark', Buffer.from(`\ufeff${text}`)],
  ['UTF-16 with a mark', Buffer.concat([Buffer.of(0xff, 0xfe), utf16le])],
  ['big-endian UTF-16 with a mark', Buffer.concat([Buffer.of(0xfe, 0xff), utf16be])],
])('reads %s', (_, content) => {
  expect(read(content)).toBe(text.replace('\r', ''));
});

test('leaves out marks between joined files, and the colours of a terminal', () => {
  expect(read('a\n\ufeff\u001b[01;31mb\u001b[0m=1\n')).toBe('a\nb=1\n');
});

test('reads ISO 8859-1 only where it is allowed', () => {
  const content = Buffer.from('a=1\n# Größe\n', 'latin1');
  expect(read(content, { allowLatin1: true })).toBe('a=1\n# Größe\n');
  expect(() => read(content)).toThrow(new UsageError('mine: line 2 is not UTF-8; save the file as UTF-8'));
  // "# スレッド" in Shift JIS: Java reads such a comment, too.
  const comment = Buffer.from([0x23, 0x20, 0x83, 0x58, 0x83, 0x8c, 0x83, 0x62, 0x83, 0x68]);
  const file = Buffer.concat([comment, Buffer.from('\na=1\n')]);
  expect(read(file, { allowLatin1: true })).toMatch(/\na=1\n$/);
});

test.each([
  ['', 'the file is empty'],
  ['\ufeff \r\n', 'the file is empty'],
  [gzipSync(text), 'this is an archive; unpack it first'],
  [Buffer.from('PK\x03\x04\x14'), 'this is a ZIP archive or an Office document; save its content as text'],
  ['<!DOCTYPE html>\n<html>', 'this is a web page; download the file itself'],
  [utf16le, notText],
  [utf16be, notText],
  [Buffer.from([0x7f, 0x45, 0x4c, 0x46, 2, 1, 1, 0, 0, 0, 0, 0]), notText],
  [Buffer.from('retention.ms=\x01\x02'), notText],
  [Buffer.alloc(32e6 + 1, 'a'), 'the file is larger than 32 MB'],
])('refuses a file of the wrong kind: case %#', (content, why) => {
  expect(() => read(content)).toThrow(new UsageError(`mine: ${why}`));
});

test('names the path by default', () => {
  expect(() => readTextFile('/nothing')).toThrow(new UsageError('/nothing: there is no such file'));
  expect(() => readTextFile(folder)).toThrow(new UsageError(`${folder}: this is a folder`));
});

test.each([16_384, 16_385, 1e6])('reads all of a file with %i bytes', (size) => {
  const content = Buffer.alloc(size, '0123456789');
  expect(read(content, { maxMegabytes: 1 })).toBe(content.toString());
});
