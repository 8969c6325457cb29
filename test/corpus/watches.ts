/** The recorded watches of the changes in test/live/in-use, with what the independent client saw. */
import { globSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { writeWholeFile } from '../../src/base/write-files.ts';
import { readHeader, readHistory } from '../../src/judge/formats/read-history.ts';
import type { Run } from '../../src/judge/formats/run-json.ts';
import { evaluate } from '../../src/judge/verdicts/evaluate.ts';
import type { TopicTruth } from '../live/in-use/independent-client.ts';
import { type Columns, toColumns, toLines } from './columns.ts';
import { simplify } from './histories.ts';

interface Recording {
  history: Columns;
  truth: TopicTruth[];
}

const folder = join(import.meta.dirname, 'watches');
const extension = '.json.br';

export const getWatchPath = (id: string): string => join(folder, id + extension);

export const listRecordedWatches = (): string[] =>
  globSync(`*${extension}`, { cwd: folder })
    .map((file) => basename(file, extension))
    .sort();

export async function recordWatch(id: string, historyPath: string, truth: TopicTruth[]): Promise<void> {
  mkdirSync(folder, { recursive: true });
  writeWholeFile(getWatchPath(id), await pack(historyPath, truth));
}

export const judgeWatch = (id: string) => judgePacked(readFileSync(getWatchPath(id)));

/** The header, and then the entries. */
export const readWatchLines = (id: string): string[] =>
  toLines(unpack(readFileSync(getWatchPath(id))).history);

const unpack = (packed: Buffer): Recording => JSON.parse(brotliDecompressSync(packed).toString());

/** It keeps every entry, because the verdict of a watch also depends on the probe's records and latency. */
export async function pack(historyPath: string, truth: TopicTruth[]): Promise<Buffer> {
  const entries = [await readHeader(historyPath), ...(await Array.fromAsync(readHistory(historyPath)))];
  const history = toColumns(entries.map((each) => JSON.stringify(each, coarsen)));
  return brotliCompressSync(JSON.stringify({ history, truth } satisfies Recording));
}

export async function judgePacked(packed: Buffer): Promise<{ run: Run; truth: TopicTruth[] }> {
  const { history, truth } = unpack(packed);
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-watch-'));
  const path = join(temporary.path, 'history.ndjson');
  writeFileSync(path, `${toLines(history).join('\n')}\n`);
  return { run: await evaluate(path), truth };
}

/** A watch polls every 100 ms at most, and finer digits cannot be compressed. */
function coarsen(key: string, value: unknown): unknown {
  if (typeof value !== 'number') return simplify(key, value);
  if (key.endsWith('Ns')) return Math.floor(value / 1e6) * 1e6;
  return Number.isInteger(value) ? value : Number(value.toFixed(2));
}
