/** Certificates of one cluster: an authority of its own, and what it signs. */
import 'reflect-metadata';
import {
  BasicConstraintsExtension,
  PemConverter,
  SubjectAlternativeNameExtension,
  X509CertificateGenerator,
} from '@peculiar/x509';

/** Handshakes with these keys take the least processor time from the brokers. */
const ecdsa = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const dayMs = 86_400_000;
/** Clocks of machines differ. */
const validSinceMs = dayMs;
const validForMs = 365 * dayMs;

export type KeyAlgorithm =
  | typeof ecdsa
  | { name: string; hash: string; modulusLength: number; publicExponent: Uint8Array<ArrayBuffer> };

/** Both are PEM. */
interface Certificate {
  certificate: string;
  key: string;
}

export interface Authority {
  certificate: string;
  /**
   * @param name becomes the principal of the owner
   * @param hosts names and addresses under which clients know the owner
   * @param expiresInMs default: a year
   */
  issue(name: string, hosts?: readonly string[], expiresInMs?: number): Promise<Certificate>;
}

/**
 * @param authorityName a client that knows two authorities with the same name may send the wrong one with its
 *   certificate
 */
export async function createAuthority(
  authorityName = 'kafka-chaos',
  algorithm: KeyAlgorithm = ecdsa,
): Promise<Authority> {
  const createKeys = () => crypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  const keys = await createKeys();
  const subject = `CN=${authorityName}`;
  const own = await X509CertificateGenerator.createSelfSigned({
    name: subject,
    keys,
    signingAlgorithm: algorithm,
    ...validity(),
    extensions: [new BasicConstraintsExtension(true, undefined, true)],
  });
  return {
    certificate: own.toString('pem'),
    async issue(name, hosts = [], expiresInMs = validForMs) {
      const { publicKey, privateKey } = await createKeys();
      const names = hosts.map((value) => ({
        type: /^[\d.]+$/.test(value) ? ('ip' as const) : ('dns' as const),
        value,
      }));
      const certificate = await X509CertificateGenerator.create({
        subject: `CN=${name}`,
        issuer: subject,
        signingKey: keys.privateKey,
        publicKey,
        signingAlgorithm: algorithm,
        ...validity(expiresInMs),
        extensions: names.length === 0 ? [] : [new SubjectAlternativeNameExtension(names)],
      });
      const key = PemConverter.encode(await crypto.subtle.exportKey('pkcs8', privateKey), 'PRIVATE KEY');
      return { certificate: certificate.toString('pem'), key };
    },
  };
}

const validity = (expiresInMs = validForMs) => ({
  notBefore: new Date(Date.now() - validSinceMs),
  notAfter: new Date(Date.now() + expiresInMs),
});
