import { cpSync, readFileSync, statSync } from 'node:fs';
import { constants, gunzipSync, gzipSync } from 'node:zlib';
import type { Say } from '../../base/say.ts';
import { maskData } from '../../base/secrets/mask-data.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { placeholder } from '../../base/secrets/names.ts';
import { writeWholeFile } from '../../base/write-files.ts';

/**
 * Copies the folder of a run without the secrets that an earlier version has stored in it.
 * @returns whether the copy has all files
 */
export function copyMasked(from: string, to: string, say: Say): boolean {
  let isComplete = true;
  const isCopiedUnchanged = (source: string, target: string): boolean => {
    if (!statSync(source).isFile()) return true;
    const text = readText(source);
    if (text === undefined) {
      say(`${source} was not copied, because it is damaged or too large to be masked`);
      isComplete = false;
      return false;
    }
    const masked = maskFile(source, text);
    if (masked !== undefined) writeWholeFile(target, masked);
    return masked === undefined;
  };
  cpSync(from, to, { recursive: true, filter: isCopiedUnchanged });
  return isComplete;
}

/** @returns undefined if the file has no secret */
function maskFile(path: string, text: string): string | Buffer | undefined {
  const masked = path.endsWith('.json')
    ? maskJson(text)
    : text.replaceAll(/.+/g, /\.ndjson(\.gz)?$/.test(path) ? maskHistoryLine : maskText);
  if (masked === text) return undefined;
  return path.endsWith('.gz') ? gzipSync(masked) : masked;
}

function readText(path: string): string | undefined {
  const bytes = readFileSync(path);
  try {
    if (!path.endsWith('.gz')) return bytes.toString();
    // This also unpacks a truncated file, as far as it goes.
    return gunzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH }).toString();
  } catch {
    return undefined;
  }
}

/** Nearly all lines are successful operations, which have no text. */
const maskHistoryLine = (line: string): string =>
  line.includes('"outcome":"ok"') && line.includes('"type":"operation"') ? line : maskJson(line);

function maskJson(text: string): string {
  try {
    const data: unknown = JSON.parse(text);
    const masked = JSON.stringify(maskData(data));
    return masked === JSON.stringify(data) ? text : masked;
  } catch {
    // It was cut off, so its settings and partial secrets cannot be recognized. Readers still see the damage.
    return `{${placeholder}`;
  }
}
