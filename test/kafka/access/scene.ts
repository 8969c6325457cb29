/** A folder with key stores, and a client.properties in it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { afterAll, expect } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { readClientConfig } from '../../../src/kafka/access/client-config.ts';
import { stores } from './stores.ts';

export const folder = mkdtempSync(join(tmpdir(), 'access-'));
afterAll(() => rmSync(folder, { recursive: true }));

export function write(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}
for (const [name, content] of Object.entries(stores)) write(name, content);

/** @param warnings gets those of the file; without it, there must be none */
export const read = (content: string | Buffer, warnings?: string[]) =>
  readClientConfig(write('client.properties', content), (line) => {
    if (warnings === undefined) expect.unreachable(line);
    warnings.push(line);
  });

/** Every password of the tests has "s3cret" in it. Keys and certificates begin with MI or MH in base64. */
const secrets = /s3cret|BEGIN|\bM[A-Z][A-Za-z\d+/]{20}/;

/** The message, without the path at its beginning. */
export async function readError(content: string): Promise<string> {
  const error = await read(content).then(
    () => expect.unreachable('the file is accepted'),
    (reason: Error) => reason,
  );
  expect(error).toBeInstanceOf(UsageError);
  expect(inspect(error, { showHidden: true, depth: 9 })).not.toMatch(secrets);
  const start = `${join(folder, 'client.properties')}: `;
  expect(error.message.startsWith(start)).toBe(true);
  return error.message.slice(start.length);
}
