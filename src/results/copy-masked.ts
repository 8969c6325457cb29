/** Copies the folder of a run without the secrets that an earlier version has stored in it. */
import { cpSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { maskData } from '../secrets/mask-data.ts';
import { maskText } from '../secrets/mask-text.ts';

export function copyMasked(from: string, to: string): void {
  const isCopiedUnchanged = (source: string, target: string): boolean => {
    const masked = statSync(source).isFile() ? maskFile(source) : undefined;
    if (masked !== undefined) writeFileSync(target, masked);
    return masked === undefined;
  };
  cpSync(from, to, { recursive: true, filter: isCopiedUnchanged });
}

/** @returns undefined if the file has no secret, or cannot be unpacked */
function maskFile(path: string): string | Buffer | undefined {
  const text = readText(path);
  if (text === undefined) return undefined;
  const masked = path.endsWith('.json')
    ? maskJson(text)
    : text.replaceAll(/.+/g, /\.ndjson(\.gz)?$/.test(path) ? maskHistoryLine : maskText);
  if (masked === text) return undefined;
  return path.endsWith('.gz') ? gzipSync(masked) : masked;
}

function readText(path: string): string | undefined {
  const bytes = readFileSync(path);
  try {
    return (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString();
  } catch {
    return undefined;
  }
}

/** Nearly all lines are successful operations, which have no text. */
const maskHistoryLine = (line: string): string => (line.includes('"outcome":"ok"') ? line : maskJson(line));

function maskJson(text: string): string {
  try {
    const data: unknown = JSON.parse(text);
    const masked = JSON.stringify(maskData(data));
    return masked === JSON.stringify(data) ? text : masked;
  } catch {
    // A crash has cut it off.
    return maskText(text);
  }
}
