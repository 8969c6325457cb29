/** Made-up secrets, and a search for them that also looks into compressed data. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, inflateRawSync } from 'node:zlib';
import { withDatabase } from '../../../src/jobs/trend/database.ts';

/** A different secret for each place. A leak names its place. */
export const plant = (place: string): string => `Planted7${place}7`;

/** Texts by the name of their file or stream. */
export type Texts = Record<string, string>;

export const findLeaks = (texts: Texts): string[] =>
  Object.entries(texts).flatMap(([name, text]) =>
    [...new Set(`${name} ${text}`.match(/Planted7\w*/g))].map((secret) => `${secret} in ${name}`),
  );

/** The names of the files that contain a text, without their folders. */
export const findFilesWith = (texts: Texts, wanted: string): string[] =>
  Object.entries(texts).flatMap(([name, text]) => (text.includes(wanted) ? name.split('/').at(-1)! : []));

export async function unpackFolder(folder: string): Promise<Texts> {
  const texts: Texts = {};
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const path = join(folder, name);
    texts[name] = statSync(path).isFile() ? await unpackFile(path) : '';
  }
  return texts;
}

async function unpackFile(path: string): Promise<string> {
  const bytes = readFileSync(path);
  if (path.endsWith('.gz')) return gunzipSync(bytes).toString();
  const text = bytes.toString();
  if (path.endsWith('.duckdb')) return text + (await readTables(path));
  if (!path.endsWith('report.html')) return text;
  const [, data] = /id="data">([^<]+)/.exec(text)!;
  return text + inflateRawSync(Buffer.from(data!, 'base64'));
}

const readTables = (path: string): Promise<string> =>
  withDatabase(path, async (db) => {
    let text = '';
    for (const [table] of (await db.runAndReadAll('SHOW TABLES')).getRowsJS())
      text += JSON.stringify((await db.runAndReadAll(`FROM ${table}`)).getRowsJson());
    return text;
  });
