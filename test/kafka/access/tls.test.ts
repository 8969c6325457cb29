import { createPrivateKey, X509Certificate } from 'node:crypto';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { folder, read, readError, write } from './scene.ts';
import { stores } from './stores.ts';

/** As keytool prints them. */
const caFingerprint =
  '88:9D:17:A6:C2:D3:9F:92:11:C5:82:8B:48:75:8B:7C:4F:03:8C:5C:AD:6C:10:6A:51:B6:0F:F2:5A:D3:9F:83';
const clientFingerprint =
  '09:03:7F:25:23:82:6A:94:7A:BF:7D:43:0E:76:EE:CC:CC:2A:EE:05:F5:39:1F:4F:B2:F3:4D:2A:65:55:4A:07';

const fingerprints = (pem = '') =>
  pem
    .split(/(?<=-----END CERTIFICATE-----\n)/)
    .filter(Boolean)
    .map((each) => new X509Certificate(each).fingerprint256);
const ssl = 'security.protocol=SSL\n';
const keyStore = `${ssl}ssl.keystore.location=client.jks\nssl.keystore.password=store-s3cret\n`;
const readIdentity = async (content: string) => {
  const { certificate = '', key = '' } = (await read(ssl + content)).tls!;
  expect(new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key))).toBe(true);
  return { certificate, key };
};

test('checks names by default, and reads no store without TLS', async () => {
  expect(await read(ssl)).toEqual({ tls: { ca: expect.any(String), checksHostName: true } });
  expect(await read('security.protocol=PLAINTEXT\nssl.truststore.location=missing.jks')).toEqual({});
  expect(await read('bootstrap.servers=localhost:9092')).toEqual({});
});

test.each(['', 'none'])('checks no names with the algorithm "%s"', async (algorithm) => {
  expect(await read(`${ssl}ssl.endpoint.identification.algorithm=${algorithm}`)).toMatchObject({
    tls: { checksHostName: false },
  });
});

test.each([
  ['trust.jks', 'PKCS12'],
  ['trust.p12', 'JKS'],
])('reads the trust store %s, also if its type is %s', async (file, type) => {
  const { tls } = await read(
    `${ssl}ssl.truststore.type=${type}\nssl.truststore.location=${file}\nssl.truststore.password=store-s3cret`,
  );
  expect(fingerprints(tls!.ca)).toEqual([caFingerprint]);
});

test.each([
  ['client.jks', 'ssl.key.password=key-s3cret'],
  ['client.p12', ''],
])('reads the key store %s', async (file, password) => {
  const { certificate } = await readIdentity(
    `ssl.keystore.location=${file}\nssl.keystore.password=store-s3cret\n${password}`,
  );
  expect(fingerprints(certificate)).toEqual([clientFingerprint, caFingerprint]);
});

describe('of several keys', () => {
  const twoKeys = `${ssl}ssl.keystore.location=two-keys.p12\nssl.keystore.password=store-s3cret\n`;

  test('the one is used whose authority is trusted, as Java does if the broker accepts that authority', async () => {
    const { tls } = await read(`${twoKeys}ssl.truststore.location=trust.jks`);
    expect(fingerprints(tls!.certificate)).toEqual([clientFingerprint, caFingerprint]);
  });

  test('the first is used, with a warning, if no authority decides', async () => {
    const warnings: string[] = [];
    const { tls } = await read(twoKeys, warnings);
    expect(new X509Certificate(tls!.certificate!).subject).toBe('CN=billing');
    expect(warnings).toEqual([
      `${join(folder, 'client.properties')}: the key store contains several certificates, and kafka-chaos uses the one for CN=billing; to use a different one, specify a key store that contains only that certificate`,
    ]);
  });
});

test('finds files next to the properties, if their path is one of a container', async () => {
  const { tls } = await read(`${ssl}ssl.truststore.location=/etc/kafka/s3cret/trust.jks`);
  expect(fingerprints(tls!.ca)).toEqual([caFingerprint]);
});

describe('the settings of librdkafka', () => {
  test('ssl.ca.location can be a folder, with the names that OpenSSL gives', async () => {
    const { tls } = await read(`${keyStore}ssl.key.password=key-s3cret`);
    const [, authority] = tls!.certificate!.split(/(?<=-----END CERTIFICATE-----\n)/);
    mkdirSync(join(folder, 'authorities'));
    write('authorities/README', 'no certificate');
    write('authorities/ca.pem', tls!.certificate!);
    expect(await readError(`${ssl}ssl.ca.location=authorities`)).toBe(
      `ssl.ca.location: librdkafka cannot find any certificate in this folder, because it only reads files that are named by their hash; run: openssl rehash ${join(folder, 'authorities')}`,
    );
    write('authorities/0a1b2c3d.0', authority!);
    symlinkSync('removed.pem', join(folder, 'authorities/0a1b2c3d.1'));
    expect((await read(`${ssl}ssl.ca.location=authorities`)).tls!.ca).toBe(authority);
  });

  test('enable.ssl.certificate.verification=false accepts any broker, and an old authority', async () => {
    const unverified = `${ssl}enable.ssl.certificate.verification=false\n`;
    expect(await read(unverified)).toMatchObject({ tls: { checksHostName: true, trustsAnybody: true } });
    expect((await read(unverified.replace('false', 'true'))).tls).not.toHaveProperty('trustsAnybody');
    const { tls } = await read(`${unverified}ssl.truststore.location=old.jks`);
    expect(tls).toMatchObject({ trustsAnybody: true, ca: expect.stringContaining('BEGIN') });
  });
});

describe('PEM', () => {
  let identity: { certificate: string; key: string };
  let encrypted: string;
  beforeAll(async () => {
    identity = await readIdentity(`${keyStore}ssl.key.password=key-s3cret`);
    const key = createPrivateKey(identity.key);
    encrypted = key.export({
      type: 'pkcs8',
      format: 'pem',
      cipher: 'aes-256-cbc',
      passphrase: 'key-s3cret',
    }) as string;
    write('client.pem', `Bag Attributes\n  friendlyName: Müller\n${encrypted}${identity.certificate}`);
    write('client.crt', identity.certificate);
    write('client.key', key.export({ type: 'sec1', format: 'pem' }));
  });

  /** As Kafka's documentation has it: each line ends with a backslash, so the value has no line ends. */
  const inline = (pem: string) => pem.trim().replaceAll('\n', ' \\\n  ');

  test('reads files, also those of librdkafka', async () => {
    expect(
      await readIdentity(
        'ssl.keystore.type=PEM\nssl.keystore.location=client.pem\nssl.key.password=key-s3cret',
      ),
    ).toEqual(identity);
    expect(await readIdentity('ssl.certificate.location=client.crt\nssl.key.location=client.key')).toEqual(
      identity,
    );
    const { tls } = await read(`${ssl}ssl.ca.location=client.crt`);
    expect(tls!.ca).toBe(identity.certificate);
  });

  test('reads values of settings', async () => {
    const chain = `ssl.keystore.certificate.chain=${inline(identity.certificate)}\n`;
    expect(
      await readIdentity(`${chain}ssl.keystore.key=${inline(encrypted)}\nssl.key.password=key-s3cret`),
    ).toEqual(identity);
    expect(await readIdentity(`${chain}ssl.keystore.key=${identity.key.replaceAll('\n', '\\n')}`)).toEqual(
      identity,
    );
    const { tls } = await read(`${ssl}ssl.truststore.certificates=${inline(identity.certificate)}`);
    expect(tls!.ca).toBe(identity.certificate);
  });

  test('explains wrong keys without their secrets', async () => {
    const pem = `${ssl}ssl.keystore.location=client.pem\n`;
    expect(await readError(pem)).toBe('ssl.key.password is missing');
    expect(await readError(`${pem}ssl.key.password=wrong-s3cret`)).toBe('ssl.key.password is wrong');
    expect(await readError(`${ssl}ssl.certificate.location=client.crt`)).toBe(
      'the client certificate has no private key',
    );
    expect(await readError(`${ssl}ssl.key.location=client.key`)).toBe(
      "the client's private key has no matching certificate",
    );
    expect(await readError(`${ssl}ssl.keystore.key=${inline(identity.key.replace(/\n.{20}/, '\n'))}`)).toBe(
      'ssl.keystore.key contains a corrupt private key',
    );
    expect(await readError(`${ssl}ssl.ca.pem=${inline(identity.certificate.replace(/\n.{20}/, '\n'))}`)).toBe(
      'ssl.ca.pem contains a corrupt certificate',
    );
  });
});

const convert = (file: string) =>
  `convert the key store with: keytool -importkeystore -srckeystore ${join(folder, file)} -destkeystore new.p12 -deststoretype PKCS12`;
test.each([
  ['client.jceks', `kafka-chaos cannot read JCEKS key stores; ${convert('client.jceks')}`],
  [
    'ed25519.jks',
    `kafka-chaos can read only RSA, EC and DSA keys from a JKS file; ${convert('ed25519.jks')}`,
  ],
  [
    'secret-key.p12',
    'the file contains a secret key, which kafka-chaos cannot read; use a key store that contains only certificates and their private keys',
  ],
])('says what is not supported in %s, and what to do', async (file, message) => {
  const content = `${ssl}ssl.keystore.location=${file}\nssl.keystore.password=store-s3cret`;
  expect(await readError(content)).toBe(`ssl.keystore.location: ${message}`);
});

test.each([
  [
    'ssl.truststore.location=/etc/missing.jks',
    'ssl.truststore.location: there is no such file: /etc/missing.jks',
  ],
  [
    'ssl.truststore.location=a.jks ssl.truststore.password: s3cret',
    'ssl.truststore.location: there is no such file',
  ],
  [
    'ssl.truststore.location=trust.jks\nssl.truststore.password=wrong-s3cret',
    'ssl.truststore.password is wrong',
  ],
  [
    'ssl.truststore.location=trust.p12\nssl.truststore.password=wrong-s3cret',
    'ssl.truststore.password is wrong',
  ],
  ['ssl.truststore.location=trust.p12', 'ssl.truststore.password is missing'],
  ['ssl.keystore.location=client.jks\nssl.keystore.password=wrong-s3cret', 'ssl.keystore.password is wrong'],
  ['ssl.keystore.location=client.jks\nssl.keystore.password=store-s3cret', 'ssl.key.password is missing'],
  [
    'ssl.keystore.location=client.jks\nssl.keystore.password=store-s3cret\nssl.key.password=wrong-s3cret',
    'ssl.key.password is wrong',
  ],
  ['ssl.keystore.location=trust.jks', 'the client certificate has no private key'],
  [
    'ssl.keystore.location=old.jks\nssl.keystore.password=store-s3cret',
    'the client certificate (CN=old) expired on 2020-01-31',
  ],
  ['ssl.truststore.location=old.jks', 'the CA certificate (CN=old) expired on 2020-01-31'],
  [
    'ssl.truststore.location=cut.p12',
    'ssl.truststore.location: the file is corrupt, or it is not in JKS, PKCS12 or PEM format',
  ],
  ['ssl.truststore.location=cut.jks', 'ssl.truststore.location contains a corrupt certificate'],
  [
    'ssl.truststore.location=client.properties',
    'ssl.truststore.location contains no certificate or key: the content is not in JKS, PKCS12 or PEM format',
  ],
  ['ssl.truststore.location=folder', 'ssl.truststore.location: this is a folder, not a file'],
])('explains a wrong store without its secrets: case %#', async (content, message) => {
  write('cut.p12', stores['trust.p12'].subarray(0, 300));
  write('cut.jks', stores['trust.jks'].subarray(0, 200));
  mkdirSync(join(folder, 'folder'), { recursive: true });
  expect(await readError(ssl + content)).toBe(message);
});

test('"probe" stands for the CAs of the machine, as in librdkafka', async () => {
  expect(await read('security.protocol=SSL\nssl.ca.location=probe\n')).toEqual(
    await read('security.protocol=SSL\n'),
  );
});

test.each([
  ['base64:s3cret', 'kafka-chaos cannot read a base64: location; save the content as a file'],
  ['s3cret'.repeat(40), 'there is no such file'],
])('a key in the place of a path is not shown: %#', async (location, message) => {
  expect(await readError(`security.protocol=SSL\nssl.key.location=${location}\n`)).toBe(
    `ssl.key.location: ${message}`,
  );
});
