/** What a client needs for TLS: the authorities that it trusts, and its own certificate. */
import { X509Certificate } from 'node:crypto';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { getCACertificates } from 'node:tls';
import { UsageError } from '../../base/errors.ts';
import { once } from '../../base/memoize.ts';
import type { Say } from '../../base/say.ts';
import { readTextFile } from '../../base/text/read-text-file.ts';
import type { Tls } from '../../model/cluster/access.ts';
import { readKeyStore } from './key-store.ts';
import { type KeyStore, readPem } from './pem.ts';
import type { PropertiesFile } from './properties-file.ts';

/** Java's settings, and those of librdkafka. */
const trustNames = [
  'ssl.truststore.certificates',
  'ssl.truststore.location',
  'ssl.ca.pem',
  'ssl.ca.location',
];
const identityNames = [
  'ssl.keystore.certificate.chain',
  'ssl.keystore.key',
  'ssl.keystore.location',
  'ssl.certificate.pem',
  'ssl.certificate.location',
  'ssl.key.pem',
  'ssl.key.location',
];

/** How a client verifies the brokers. */
export type Trust = Pick<Tls, 'ca' | 'checksHostName'>;

/**
 * @param say gets a warning if the broker may expect another certificate of the key store
 * @param defaultTrust for settings without a trust store; without it, the CAs of this machine are trusted
 * @throws UsageError if a store cannot be read, has expired, or lacks the key of the client's certificate
 */
export async function readTls(settings: PropertiesFile, say: Say, defaultTrust?: Trust): Promise<Tls> {
  const given = await readStores(settings, trustNames, 'ssl.truststore.password');
  const trust = given.length > 0 ? undefined : defaultTrust;
  const trusted = given.length > 0 ? given : [trust ? readPem(trust.ca, 'the CA') : readDefaultAuthorities()];
  const own = await readStores(settings, identityNames, 'ssl.keystore.password');
  // librdkafka calls it "none".
  const check =
    settings.get('ssl.endpoint.identification.algorithm') ?? (trust?.checksHostName === false ? '' : 'https');
  const trustsAnybody = /^(false|f|0)$/i.test(settings.get('enable.ssl.certificate.verification') ?? '');
  const authorities = findAuthorities(trusted, { canBeExpired: trustsAnybody });
  return {
    ca: formatPem(authorities),
    ...(own.length > 0 && findIdentity(own, authorities, say)),
    checksHostName: check !== '' && check.toLowerCase() !== 'none',
    ...(trustsAnybody && { trustsAnybody }),
  };
}

/**
 * Java and Node have a list of their own, and companies install their authority in the system. These are
 * hundreds of certificates, which Node also reads only once.
 */
const readDefaultAuthorities = once((): KeyStore => {
  const all = [...getCACertificates('default'), ...getCACertificates('system')];
  return { certificates: all.map((pem) => new X509Certificate(pem)), readKeys: () => [] };
});

function readStores(settings: PropertiesFile, names: string[], passwordName: string): Promise<KeyStore[]> {
  // For librdkafka, "probe" stands for the CAs of the machine.
  const given = names.filter((name) => settings.get(name) && settings.get(name) !== 'probe');
  return Promise.all(
    given.map((name) => {
      if (!name.endsWith('.location'))
        return readPem(settings.get(name)!, name, settings.get('ssl.key.password'));
      const path = settings.findFile(name);
      return name === 'ssl.ca.location' && statSync(path).isDirectory()
        ? readAuthorityFolder(path, name)
        : readKeyStore(settings, name, passwordName);
    }),
  );
}

const formatPem = (certificates: X509Certificate[]) => certificates.join('');
const isExpired = ({ validToDate }: X509Certificate) => validToDate.getTime() < Date.now();

const nameOf = ({ subject }: X509Certificate) => subject?.split('\n').at(-1);

function expired(owner: string, certificate: X509Certificate): UsageError {
  const date = certificate.validToDate.toISOString().slice(0, 10);
  return new UsageError(`the ${owner} certificate (${nameOf(certificate)}) expired on ${date}`);
}

/** Each entry of a store repeats the authorities of its certificate. */
const collectCertificates = (stores: KeyStore[]): X509Certificate[] => [
  ...new Map(
    stores.flatMap(({ certificates }) => certificates.map((each) => [each.fingerprint256, each])),
  ).values(),
];

/** A trust store often has old authorities besides the current one. */
function findAuthorities(stores: KeyStore[], { canBeExpired }: { canBeExpired: boolean }): X509Certificate[] {
  const authorities = collectCertificates(stores);
  if (authorities.length === 0) throw new UsageError('the trust store contains no certificate');
  if (!canBeExpired && authorities.every(isExpired)) throw expired('CA', authorities[0]!);
  return authorities;
}

/**
 * A broker names the authorities whose certificates it accepts, and Java chooses by them. Node does not show
 * them, but a broker nearly always accepts the authority that has signed its own certificate.
 */
function findIdentity(
  stores: KeyStore[],
  authorities: X509Certificate[],
  say: Say,
): Required<Pick<Tls, 'certificate' | 'key'>> {
  const certificates = collectCertificates(stores);
  const keys = stores.flatMap((store) => store.readKeys());
  if (keys.length === 0) throw new UsageError('the client certificate has no private key');
  const pairs = certificates.flatMap((certificate) =>
    keys
      .filter((key) => certificate.checkPrivateKey(key))
      .map((key) => ({ certificate, key, chain: findChain(certificate, certificates) })),
  );
  const [first] = pairs;
  if (first === undefined) throw new UsageError("the client's private key has no matching certificate");
  const valid = pairs.filter(({ certificate }) => !isExpired(certificate));
  if (valid.length === 0) throw expired('client', first.certificate);
  const accepted = valid.filter(({ chain }) =>
    chain.some((each) => authorities.some((authority) => each.checkIssued(authority))),
  );
  const candidates = accepted.length > 0 ? accepted : valid;
  const { certificate, key, chain } = candidates[0]!;
  if (new Set(candidates.map(({ certificate }) => nameOf(certificate))).size > 1) {
    say(
      `the key store contains several certificates, and kafka-chaos uses the one for ${nameOf(certificate)}; to use a different one, specify a key store that contains only that certificate`,
    );
  }
  return { certificate: formatPem(chain), key: key.export({ type: 'pkcs8', format: 'pem' }) as string };
}

/** The certificate first, then its authority, and so on. */
function findChain(certificate: X509Certificate, others: X509Certificate[]): X509Certificate[] {
  const chain = [certificate];
  // The chain grows in the loop.
  for (const last of chain) {
    const issuer = others.find((other) => !chain.includes(other) && last.checkIssued(other));
    if (issuer !== undefined) chain.push(issuer);
  }
  return chain;
}

/** OpenSSL finds an authority by the hash of its name, and ignores all other files. */
const hashedName = /^[\da-f]{8}\.\d+$/;

/**
 * Reads a folder of authorities, which `ssl.ca.location` of librdkafka can name instead of a file.
 * @param name the setting, for messages
 * @throws UsageError if OpenSSL would find no authority there, or a damaged one
 */
function readAuthorityFolder(folder: string, name: string): KeyStore {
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
