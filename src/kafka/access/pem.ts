/** Reads certificates and keys in PEM, from files and from the values of settings. */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { UsageError } from '../../base/errors.ts';

export interface KeyStore {
  certificates: X509Certificate[];
  /** Decrypts them. Trust stores may have keys, too, whose password nobody needs. */
  readKeys(): KeyObject[];
}

/**
 * @param name the setting, for messages
 * @param password of encrypted keys
 * @throws UsageError if the text has no certificate and no key, or a damaged one
 */
export function readPem(text: string, name: string, password?: string): KeyStore {
  const blocks = text.matchAll(/-----BEGIN ([A-Z\d ]+)-----(.*?)-----END \1-----/gs).toArray();
  const find = (kind: string) =>
    blocks.filter(([, label]) => label!.endsWith(kind)).map(([, label, body]) => formatBlock(label!, body!));
  const certificates = find('CERTIFICATE');
  const keys = find('PRIVATE KEY');
  if (certificates.length + keys.length === 0) {
    throw new UsageError(
      `${name} contains no certificate or key: the content is not in JKS, PKCS12 or PEM format`,
    );
  }
  return {
    certificates: certificates.map((pem) => readCertificate(pem, name)),
    readKeys: () => keys.map((pem) => readKey(pem, name, password)),
  };
}

/** In a properties file, the line ends of a value get lost. Node does not read long lines. */
function formatBlock(label: string, body: string): string {
  // An old encrypted key has headers.
  const content = body.includes(':')
    ? body
    : `\n${body.replaceAll(/\s|\\n/g, '').replaceAll(/.{1,64}/g, '$&\n')}`;
  return `-----BEGIN ${label}-----${content}-----END ${label}-----\n`;
}

export function readCertificate(data: string | Buffer, name: string): X509Certificate {
  try {
    return new X509Certificate(data);
  } catch {
    throw new UsageError(`${name} contains a corrupt certificate`);
  }
}

function readKey(pem: string, name: string, password: string | undefined): KeyObject {
  const isEncrypted = pem.includes('ENCRYPTED');
  if (isEncrypted && !password) throw refusePassword('ssl.key.password', password);
  try {
    return createPrivateKey({ key: pem, ...(isEncrypted && { passphrase: password }) });
  } catch {
    if (isEncrypted) throw refusePassword('ssl.key.password', password);
    throw new UsageError(`${name} contains a corrupt private key`);
  }
}

/** @param name the setting with the password */
export const refusePassword = (name: string, password: string | undefined) =>
  new UsageError(password ? `${name} is wrong` : `${name} is missing`);
