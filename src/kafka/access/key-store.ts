import { createPrivateKey, type KeyObject } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { UsageError } from '../../base/errors.ts';
import { readTextFile } from '../../base/text/read-text-file.ts';
import { type KeyStore, readCertificate, readPem, refusePassword } from './pem.ts';
import type { PropertiesFile } from './properties-file.ts';

interface BinaryStore {
  /** DER. */
  certificates: Buffer[];
  readKeys(password: string): KeyObject[];
}

/** The type of a secret key in PKCS12, which node-forge does not read. */
const secretBag = '1.2.840.113549.1.12.10.1.5';

/**
 * The content says which type the store has: Java, too, reads PKCS12 as JKS, and the reverse.
 * @param name the setting with the path
 * @param passwordName the setting with the password
 * @throws UsageError if there is no such file, the password is wrong, or the file is no key store
 */
export async function readKeyStore(
  { findFile, get }: PropertiesFile,
  name: string,
  passwordName: string,
): Promise<KeyStore> {
  const file = findFile(name);
  const keyPassword = get('ssl.key.password');
  const bytes = readBytes(file, name);
  const convert = `convert the key store with: keytool -importkeystore -srckeystore ${file} -destkeystore new.p12 -deststoretype PKCS12`;
  if (startOf(bytes) === 'cececece')
    throw new UsageError(`${name}: kafka-chaos cannot read JCEKS key stores; ${convert}`);
  const open = findFormat(bytes);
  if (open === undefined) return readPem(readTextFile(file, { name, allowLatin1: true }), name, keyPassword);

  const password = get(passwordName) ?? '';
  // The packages' own messages could have parts of the store.
  const refuse = (error: unknown, refusal: UsageError) => {
    const { message, oid } = error as Error & { oid?: string };
    if (/password|recover key/i.test(message)) return refusal;
    if (oid === secretBag) {
      return new UsageError(
        `${name}: the file contains a secret key, which kafka-chaos cannot read; use a key store that contains only certificates and their private keys`,
      );
    }
    if (/with algorithm/.test(message)) {
      return new UsageError(
        `${name}: kafka-chaos can read only RSA, EC and DSA keys from a JKS file; ${convert}`,
      );
    }
    return new UsageError(`${name}: the file is corrupt, or it is not in JKS, PKCS12 or PEM format`);
  };
  const store = await open(bytes, password).catch((error) => {
    throw refuse(error, refusePassword(passwordName, password));
  });
  return {
    certificates: store.certificates.map((der) => readCertificate(der, name)),
    readKeys() {
      try {
        return store.readKeys(keyPassword || password);
      } catch (error) {
        throw refuse(error, refusePassword('ssl.key.password', keyPassword));
      }
    },
  };
}

function readBytes(file: string, name: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new UsageError(`${name}: ${code === 'EISDIR' ? 'this is a folder, not a file' : message}`);
  }
}

const startOf = (bytes: Buffer) => bytes.toString('hex', 0, 4);

/** The packages are loaded only if a store needs them. */
function findFormat(bytes: Buffer): ((bytes: Buffer, password: string) => Promise<BinaryStore>) | undefined {
  if (startOf(bytes) === 'feedfeed') return openJks;
  // A sequence of ASN.1, longer than 127 bytes.
  return bytes[0] === 0x30 && bytes[1]! >= 0x80 ? openPkcs12 : undefined;
}

async function openJks(bytes: Buffer, password: string): Promise<BinaryStore> {
  const { decrypt, parseJks } = await import('jks-js');
  const entries = parseJks(bytes, password);
  return {
    certificates: entries
      .flatMap((entry) => ('chain' in entry ? entry.chain : entry.cert))
      .map(({ value }) => value),
    readKeys: (keyPassword) =>
      entries.flatMap((entry) =>
        'chain' in entry ? createPrivateKey(decrypt(entry.protectedPrivateKey, keyPassword)) : [],
      ),
  };
}

/** jks-js opens PKCS12 only if each certificate has a name, and those of OpenSSL have none. */
async function openPkcs12(bytes: Buffer, password: string): Promise<BinaryStore> {
  const { asn1, pkcs12, pki } = (await import('node-forge')).default;
  const { safeContents } = pkcs12.pkcs12FromAsn1(asn1.fromDer(bytes.toString('latin1')), password);
  const bags = safeContents.flatMap(({ safeBags }) => safeBags);
  const toDer = (value: (typeof bags)[0]['asn1']) => Buffer.from(asn1.toDer(value).getBytes(), 'latin1');
  const ofType = (...types: string[]) => bags.filter(({ type }) => types.includes(pki.oids[type]!));
  return {
    // The package itself understands only RSA.
    certificates: ofType('certBag').map(({ cert, asn1 }) => toDer(cert ? pki.certificateToAsn1(cert) : asn1)),
    readKeys: () =>
      ofType('keyBag', 'pkcs8ShroudedKeyBag').map(({ key, asn1 }) =>
        createPrivateKey({
          key: toDer(key ? pki.privateKeyToAsn1(key) : asn1),
          format: 'der',
          type: key ? 'pkcs1' : 'pkcs8',
        }),
      ),
  };
}
