/** Reads a folder of authorities, which `ssl.ca.location` of librdkafka can name instead of a file. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { readTextFile } from '../../base/text/read-text-file.ts';
import { type KeyStore, readPem } from './pem.ts';

/** OpenSSL finds an authority by the hash of its name, and ignores all other files. */
const hashedName = /^[\da-f]{8}\.\d+$/;

/**
 * @param name the setting, for messages
 * @throws UsageError if OpenSSL would find no authority there, or a damaged one
 */
export function readAuthorityFolder(folder: string, name: string): KeyStore {
  const files = readdirSync(folder)
    .filter((file) => hashedName.test(file))
    .map((file) => join(folder, file))
    // Links stay behind when a certificate is removed.
    .filter((file) => existsSync(file));
  if (files.length === 0) {
    throw new UsageError(
      `${name}: librdkafka cannot find any certificate in this folder, because it only reads files that are named by their hash; run: openssl rehash ${folder}`,
    );
  }
  const read = (file: string) =>
    readPem(readTextFile(file, { name: `${name}: ${file}`, allowLatin1: true }), `${name}: ${file}`);
  return { certificates: files.flatMap((file) => read(file).certificates), readKeys: () => [] };
}
