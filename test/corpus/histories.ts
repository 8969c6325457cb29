/** The recorded histories of the cases. They are too incomplete to judge anything but the service. */
import { globSync, mkdirSync } from 'node:fs';
import { homedir, hostname } from 'node:os';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { cacheDirectory } from '../../src/base/cache.ts';
import { writeWholeFile } from '../../src/base/write-files.ts';
import { checkService } from '../../src/features/service/measure/index.ts';
import type { MeasuredService } from '../../src/features/service/measure/schema.ts';
import { readHeader, readHistory } from '../../src/judge/formats/read-history.ts';
import type { Entry } from '../../src/model/history/entry.ts';
import { sortByTime } from '../../src/model/history/in-order.ts';
import { root } from '../suites/suites.ts';

const folder = join(import.meta.dirname, 'histories');
const extension = '.ndjson.gz';

export const getHistoryPath = (name: string): string => join(folder, name + extension);

export const listRecorded = (): string[] =>
  globSync(`*${extension}`, { cwd: folder })
    .map((file) => basename(file, extension))
    .sort();

export const readEntries = (name: string): Promise<Entry[]> => sortByTime(readHistory(getHistoryPath(name)));

export function judgeEntries(entries: readonly Entry[]): MeasuredService | null {
  const service = checkService();
  for (const entry of entries) service.add(entry);
  return service.result();
}

export const judgeHistory = async (name: string): Promise<MeasuredService | null> =>
  judgeEntries(await readEntries(name));

/** Replaces the history of the case with that of a run. */
export async function recordHistory(name: string, path: string): Promise<void> {
  const entries = await Array.fromAsync(readHistory(path));
  const lines = [await readHeader(path), ...entries.filter(isNeeded)].map((each) =>
    JSON.stringify(each, simplify),
  );
  mkdirSync(folder, { recursive: true });
  writeWholeFile(getHistoryPath(name), gzipSync(`${lines.join('\n')}\n`, { level: 9 }));
}

/** The failed operations of the probe show when Kafka was unavailable. */
function isNeeded(entry: Entry): boolean {
  if (entry.type === 'operation') return entry.outcome !== 'ok';
  return !['committed', 'idle-fetch', 'node-log', 'processors'].includes(entry.kind);
}

/** The last digits of a time are noise, which cannot be compressed. */
const resolutionNs = 10_000;

export function simplify(key: string, value: unknown): unknown {
  if (typeof value === 'number' && key.endsWith('Ns')) return Math.floor(value / resolutionNs) * resolutionNs;
  if (typeof value !== 'string') return value;
  // Some libraries put the name of the host into their client id.
  return value
    .replaceAll(process.execPath, 'node')
    .replaceAll(cacheDirectory(), '/cache')
    .replaceAll(root, '/kafka-chaos')
    .replaceAll(`${homedir()}/`, '~/')
    .replaceAll(new RegExp(`\\b${hostname()}\\b`, 'g'), 'host');
}
