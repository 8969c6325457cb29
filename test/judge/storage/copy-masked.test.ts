import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { copyMasked } from '../../../src/judge/storage/copy-masked.ts';

function copyHistory(bytes: Buffer): { copy: string; warnings: string[] } {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-copy-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'old'));
  writeFileSync(join(folder, 'old/history.ndjson.gz'), bytes);
  const warnings: string[] = [];
  copyMasked(join(folder, 'old'), join(folder, 'new'), (line) => warnings.push(line));
  return { copy: join(folder, 'new/history.ndjson.gz'), warnings };
}

const history = '{"command":"roll --token Zx9"}\n{"settings":{"vendor.unlock":"Qq7","linger.ms":"5"}}\n';
const packed = gzipSync(history, { level: 0 });

test('masks a truncated history as far as it can be read, and hides its incomplete line', () => {
  const { copy, warnings } = copyHistory(packed.subarray(0, packed.indexOf('linger.ms')));
  expect(`${gunzipSync(readFileSync(copy))}`).toBe('{"command":"roll --token ***"}\n{***');
  expect(warnings).toEqual([]);
});

test('leaves out a history that cannot be unpacked, and says so', () => {
  const { copy, warnings } = copyHistory(packed.subarray(1));
  expect(existsSync(copy)).toBe(false);
  expect(warnings).toEqual([expect.stringContaining('old/history.ndjson.gz was not copied')]);
});

test('masks the template of a record', () => {
  const toHeader = (token: string): string => JSON.stringify({ service: { record: `{"token":${token}}` } });
  const { copy } = copyHistory(gzipSync(toHeader('"open-sesame"')));
  expect(`${gunzipSync(readFileSync(copy))}`).toBe(toHeader('***'));
});
