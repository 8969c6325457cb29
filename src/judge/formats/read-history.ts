/**
 * Reads a history from `.ndjson` or `.ndjson.gz`. A damaged file is an error, because half a history gives
 * wrong results. Errors name the line, from 1, and the byte of the decompressed text, from 0.
 * Secrets that an earlier version has recorded are masked.
 */

import { createReadStream } from 'node:fs';
import { pipeline, type Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { translateEntry, translateHeader } from '../../base/compatibility/formats.ts';
import { UsageError } from '../../base/errors.ts';
import { refuseNewer } from '../../base/format-version.ts';
import { maskData } from '../../base/secrets/mask-data.ts';
import type { Entry } from '../../model/history/entry.ts';
import { type JournalHeader, journalVersion } from '../../model/history/journal.ts';
import { maskEntry } from '../../model/history/mask-entry.ts';
import { findEntryProblem } from '../../model/history/validate.ts';
import { listFeatureEvents } from '../extensions/installed.ts';

export interface ReadOptions {
  /** Stop where a crash cut off the file, instead of throwing. */
  allowTruncated?: boolean;
  /** Called with a message that names the position where the file is cut off. */
  onTruncated?: (message: string) => void;
}

/** @throws UsageError if the file has no header */
export async function readHeader(path: string): Promise<JournalHeader> {
  for await (const block of readBlocks(path)) return parseHeader(path, block.lines[0]!);
  throw createEmptyError(path);
}

/**
 * Returns the entries of a history.ndjson.gz, in the order of the file.
 * @throws UsageError if the file is missing, damaged, cut off, or of another version
 */
export async function* readHistory(path: string, options?: ReadOptions): AsyncGenerator<Entry> {
  for await (const entries of readHistoryInBlocks(path, options)) yield* entries;
}

/** The same with fewer promises. */
export async function* readHistoryInBlocks(
  path: string,
  options: ReadOptions = {},
): AsyncGenerator<Iterable<Entry>> {
  let version: number | undefined;
  for await (const block of readBlocks(path)) {
    version ??= parseHeader(path, block.lines[0]!).version;
    yield parseEntries(path, block, version, options);
  }
  if (version === undefined) throw createEmptyError(path);
}

function* parseEntries(path: string, block: Block, version: number, options: ReadOptions): Generator<Entry> {
  const { lines, firstLine, isCutOff } = block;
  const ofFeatures = listFeatureEvents();
  // The first line is the header.
  for (let index = firstLine === 1 ? 1 : 0; index < lines.length; index++) {
    const entry = parse(lines[index]!);
    const problem = findEntryProblem(entry, ofFeatures);
    if (problem === undefined) {
      yield maskEntry(version < journalVersion ? translateEntry(entry as Entry) : (entry as Entry));
      continue;
    }
    const place = `${path} is damaged at line ${firstLine + index} (byte ${getByte(block, index)})`;
    if (!isCutOff) throw new UsageError(`${place}: ${problem}`);
    const message = `${place}: the file is truncated there, probably because of a crash`;
    if (!options.allowTruncated) throw new UsageError(message);
    options.onTruncated?.(message);
  }
}

/**
 * Complete lines and their position. If `isCutOff`, the block is the rest of the file after its last newline.
 */
interface Block {
  lines: string[];
  firstLine: number;
  firstByte: number;
  isCutOff: boolean;
}

const newline = 0x0a;

async function* readBlocks(path: string): AsyncGenerator<Block> {
  /** The parts of a line that has not ended. Joined once, because a line can be very long. */
  let rest: Buffer[] = [];
  let firstLine = 1;
  let firstByte = 0;
  let isCut = false;
  try {
    for await (const chunk of openText(path)) {
      const end = chunk.lastIndexOf(newline);
      if (end < 0) {
        rest.push(chunk);
        continue;
      }
      const text = Buffer.concat([...rest, chunk.subarray(0, end)]);
      rest = [chunk.subarray(end + 1)];
      const lines = text.toString().split('\n');
      yield { lines, firstLine, firstByte, isCutOff: false };
      firstLine += lines.length;
      firstByte += text.length + 1;
    }
  } catch (error) {
    isCut = (error as NodeJS.ErrnoException).code === 'Z_BUF_ERROR';
    if (!isCut) throw createReadError(path, firstByte, error as NodeJS.ErrnoException);
  }
  const last = Buffer.concat(rest).toString();
  if (isCut || last !== '') yield { lines: [last], firstLine, firstByte, isCutOff: true };
}

function openText(path: string): Readable {
  const file = createReadStream(path);
  // On an error the pipeline closes both streams, and the last one throws.
  return path.endsWith('.gz') ? pipeline(file, createGunzip({ chunkSize: 65_536 }), () => {}) : file;
}

function parse(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

function parseHeader(path: string, line: string): JournalHeader {
  const header = parse(line) as Partial<JournalHeader> | null | undefined;
  if (header?.type !== 'header' || header.format !== 'kafka-chaos-history') {
    throw new UsageError(
      `${path} is not a kafka-chaos history: its first line (byte 0) is not a history header`,
    );
  }
  refuseNewer(path, header.version, String(journalVersion));
  if (![2, 3, journalVersion].includes(header.version!)) {
    throw new UsageError(
      `${path} has version ${header.version} of the history format (line 1, byte 0); this version of kafka-chaos reads version ${journalVersion}`,
    );
  }
  return maskData(translateHeader(header));
}

function getByte(block: Block, index: number): number {
  return block.lines
    .slice(0, index)
    .reduce((byte, line) => byte + Buffer.byteLength(line) + 1, block.firstByte);
}

function createEmptyError(path: string): UsageError {
  return new UsageError(`${path} is empty (byte 0): it is not a kafka-chaos history`);
}

function createReadError(path: string, byte: number, error: NodeJS.ErrnoException): UsageError {
  if (error.code === 'ENOENT') return new UsageError(`the history ${path} does not exist`);
  if (error.code?.startsWith('Z_')) {
    return new UsageError(`${path} is damaged after byte ${byte}: ${error.message}`);
  }
  return new UsageError(`${path} cannot be read: ${error.message}`);
}
