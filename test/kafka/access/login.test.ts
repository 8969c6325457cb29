import { join } from 'node:path';
import { stringify } from 'dot-properties';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { folder, read, readError } from './scene.ts';

const plain = 'security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n';
const module = 'org.apache.kafka.common.security.plain.PlainLoginModule';

test.each([
  ['quotes', `${module} required username="alice" password="a s3cret; x=1";`, 'a s3cret; x=1'],
  ['single quotes', `${module} required username='alice' password='"s3cret"';`, '"s3cret"'],
  ['no quotes', `${module} required username=alice password=s3cret;`, 's3cret'],
  [
    'another order',
    `${module} required \\\n  password="s3cret" \\\n  user_bob="x" username="alice";`,
    's3cret',
  ],
  [
    'Windows line ends',
    `${module} required \\\r\n  username="alice" \\\r\n  password="s3cret";\r\n`,
    's3cret',
  ],
  [
    'a comment that has an earlier password',
    `${module} required username="alice" password="new"; // password="old"`,
    'new',
  ],
  [
    'escapes of both formats',
    `${module} required username="alice" password="\\\\"\\u00e4\\\\\\\\\\\\101";`,
    '"ä\\A',
  ],
])('reads a JAAS line with %s', async (_, jaas, password) => {
  expect(await read(`${plain}sasl.jaas.config=${jaas}`)).toEqual({
    login: { mechanism: 'PLAIN', username: 'alice', password },
  });
});

test('reads every password that Java can write', async () => {
  const password = fc.string({ unit: 'binary-ascii', minLength: 1 });
  await fc.assert(
    fc.property(password, password, async (username, secret) => {
      const quote = (text: string) =>
        JSON.stringify(text).replaceAll(
          /\\u00(..)/g,
          (_, code) => `\\${Number.parseInt(code, 16).toString(8).padStart(3, '0')}`,
        );
      const jaas = `${module} required password=${quote(secret)} username=${quote(username)};`;
      const { login } = await read(plain + stringify({ 'sasl.jaas.config': jaas }));
      expect(login).toEqual({ mechanism: 'PLAIN', username, password: secret });
    }),
    { numRuns: 30 },
  );
});

describe('a password with other letters than those of ASCII', () => {
  const jaas = (options: string) =>
    `${plain}sasl.jaas.config=${module} required username=alice ${options};\n`;
  const readPassword = async (content: string | Buffer, warnings?: string[]) =>
    (await read(content, warnings)).login!.password;

  test.each([
    ['password="s3cretä"', 's3cretÃ¤'],
    // The second byte of "à" is a no-break space, and with that of "Û" the colours of a terminal can begin.
    ['password=às3cret', 'Ã\u00a0s3cret'],
    ['password="Û1ms3cret"', 'Ã\u009b1ms3cret'],
  ])('is read from UTF-8 as Java reads it, with a warning: case %#', async (options, password) => {
    const warnings: string[] = [];
    expect(await readPassword(jaas(options), warnings)).toBe(password);
    expect(warnings).toEqual([
      `${join(folder, 'client.properties')}: kafka-chaos reads sasl.jaas.config as ISO-8859-1, like Kafka's Java clients, so a UTF-8 character such as ä becomes Ã¤; if the broker rejects the login, write \\u00e4 instead of ä`,
    ]);
  });

  const text = jaas('password="s3cretä"');
  test.each([
    ['ISO 8859-1', Buffer.from(text, 'latin1')],
    ['an escape', text.replace('ä', '\\u00e4')],
    ['UTF-8 with a byte-order mark', `\ufeff${text}`],
    ['UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['UTF-8 in the settings of librdkafka', `${plain}sasl.username=alice\nsasl.password=s3cretä`],
    ['UTF-8 with such letters only in a comment', `# Schlüssel\n${text.replace('ä', '\\u00e4')}`],
  ])('is read from %s as it is', async (_, content) => {
    expect(await readPassword(content)).toBe('s3cretä');
  });
});

test('reads the settings of librdkafka', async () => {
  expect(
    await read(
      'security.protocol=sasl_plaintext\nsasl.mechanisms=SCRAM-SHA-512\nsasl.username=alice\nsasl.password= s3cret \n',
    ),
  ).toEqual({ login: { mechanism: 'SCRAM-SHA-512', username: 'alice', password: 's3cret' } });
});

describe('a backslash', () => {
  test.each(['ma\\de#up', 'ends\\', 'two\\\\', '\\u00e4\\n'])(
    'is part of the password %s for librdkafka',
    async (password) => {
      const { login } = await read(`sasl.password=${password}\r\nsasl.username=SHOP\\alice\r\n${plain}`);
      expect(login).toEqual({ mechanism: 'PLAIN', username: 'SHOP\\alice', password });
    },
  );

  test('is an escape in a file that also has a setting of Java', async () => {
    const jaas = `sasl.jaas.config=${module} required \\\n username="a" password="\\u00e4";`;
    expect((await read(`${plain}sasl.username=b\n${jaas}`)).login).toMatchObject({ password: 'ä' });
  });
});

test('reads the settings of Spring Boot', async () => {
  const text = `${plain}sasl.jaas.config=${module} required username="k" password="s";`;
  const inSpring = text.replaceAll(/^(?=s)/gm, 'spring.kafka.properties.');
  expect(await read(inSpring)).toEqual({ login: { mechanism: 'PLAIN', username: 'k', password: 's' } });
});

const mechanisms = 'PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER, AWS_MSK_IAM';
const noKerberos = `GSSAPI, but kafka-chaos does not support Kerberos; use a listener with a client certificate, or with one of ${mechanisms}`;
test.each([
  [
    'security.protocol=SASL_SSL2 s3cret',
    'security.protocol must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL, without quotes',
  ],
  ['security.protocol=SASL_PLAINTEXT', `sasl.mechanism is not set, so it defaults to ${noKerberos}`],
  ['security.protocol=SASL_PLAINTEXT\nsasl.mechanism=GSSAPI', `sasl.mechanism is ${noKerberos}`],
  [
    'security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN password="s3cret"',
    `sasl.mechanism is unknown; kafka-chaos supports only ${mechanisms}`,
  ],
  [plain, 'sasl.jaas.config is missing'],
  [`${plain}sasl.password=s3cret`, 'sasl.username is missing'],
  [
    `${plain}sasl.jaas.config=${module} required username="alice";`,
    'sasl.jaas.config has no password="…"; if the value spans several lines, end every line except the last with \\',
  ],
  [
    `${plain}sasl.jaas.config=${module} required\n  username="alice"\n  password="s3cret";`,
    'sasl.jaas.config has no username="…"; if the value spans several lines, end every line except the last with \\',
  ],
  [
    `${plain}sasl.jaas.config=${module} required username="alice" password="\${file:/s3cret:password}";`,
    `sasl.jaas.config uses a placeholder such as \${file:…}, which kafka-chaos cannot resolve; replace it with the actual value`,
  ],
  [
    `${plain}sasl.username=alice\nsasl.password=\${KAFKA_PASSWORD}`,
    `sasl.password uses a placeholder such as \${file:…}, which kafka-chaos cannot resolve; replace it with the actual value`,
  ],
  ['s3cret', 'the file contains no Kafka client settings, such as security.protocol=SSL'],
])('explains a wrong login without its secrets: case %#', async (content, message) => {
  expect(await readError(content)).toBe(message);
});
