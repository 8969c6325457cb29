import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { inspect } from 'node:util';
import { parse } from 'dot-properties';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createAuthority } from '../../../src/drivers/docker/security/certificates.ts';
import { writeClientFiles } from '../../../src/kafka/access/client-files.ts';
import { parseToken } from '../../../src/kafka/access/tokens/token.ts';
import { TokenError, TokenRefusedError } from '../../../src/model/cluster/token-login.ts';
import { read, readError, write } from './scene.ts';

const oauth = 'security.protocol=SASL_PLAINTEXT\nsasl.mechanism=OAUTHBEARER\n';
const jaas = (options: string) =>
  `sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ${options};\n`;
const strimzi =
  'sasl.login.callback.handler.class=io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler\n';
const endpoint = 'sasl.oauthbearer.token.endpoint.url=URL\n';
const ofLibrdkafka = `${endpoint}sasl.oauthbearer.client.id=app\nsasl.oauthbearer.client.secret=s3cret+1\n`;

const authority = await createAuthority();
write('login-ca.pem', authority.certificate);

let requests: { credentials: string; body: string }[];
let answer: [status: number, body: string];
beforeEach(() => {
  requests = [];
  answer = [200, '{"access_token":"t0ken","expires_in":600}'];
});
afterEach(() => void vi.unstubAllEnvs());

/** Starts a token endpoint, and reads a file in which "URL" stands for it. */
async function readLogin(
  settings: string,
  protocol: 'http' | 'https' = 'http',
  encode = (text: string): string | Buffer => text,
) {
  const respond: RequestListener = async (request, response) => {
    requests.push({
      credentials: atob(request.headers.authorization!.slice('Basic '.length)),
      body: await text(request),
    });
    response.writeHead(answer[0]).end(answer[1]);
  };
  const { certificate: cert, key } = await authority.issue('login', ['127.0.0.1']);
  const server = protocol === 'http' ? createServer(respond) : createTlsServer({ cert, key }, respond);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const url = `${protocol}://127.0.0.1:${(server.address() as AddressInfo).port}/token`;
  return { ...(await read(encode(oauth + settings.replace('URL', url)))).tokenLogin!, server, url };
}

async function getError({ getToken }: { getToken(): Promise<string> }): Promise<Error> {
  const error = await getToken().then(
    () => expect.unreachable('there is a token'),
    (reason: Error) => reason,
  );
  expect(error).toBeInstanceOf(TokenError);
  expect(inspect(error, { showHidden: true })).not.toContain('s3cret');
  return error;
}

describe('client credentials', () => {
  const ofJava =
    endpoint +
    jaas('\\\n clientId="app" clientSecret="s3cret+1" \\\n scope="a b" extension_logicalCluster="lkc-1"');
  test.each([
    ['Java', ofJava],
    [
      'Java 4.1, whose settings win over the JAAS line',
      `${endpoint}${jaas('clientId="old" scope="old" extension_logicalCluster="lkc-1"')}sasl.oauthbearer.client.credentials.client.id=app\nsasl.oauthbearer.client.credentials.client.secret=s3cret+1\nsasl.oauthbearer.scope=a%20b`,
    ],
    [
      'Strimzi',
      strimzi +
        jaas(
          'oauth.token.endpoint.uri="URL" oauth.client.id="app" oauth.client.secret="s3cret+1" oauth.scope="a b" oauth.sasl.extension.logicalCluster="lkc-1"',
        ),
    ],
    [
      'librdkafka',
      `${ofLibrdkafka}sasl.oauthbearer.scope=a b\nsasl.oauthbearer.extensions=logicalCluster=lkc-1`,
    ],
  ])('are read in the spelling of %s', async (_, settings) => {
    const login = await readLogin(settings);
    expect([await login.getToken(), login.extensions]).toEqual(['t0ken', { logicalCluster: 'lkc-1' }]);
    expect(requests).toEqual([
      { credentials: 'app:s3cret+1', body: 'grant_type=client_credentials&scope=a+b' },
    ]);
  });

  test('are read from a file that Windows has saved', async () => {
    const asWindows = (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
    await (await readLogin(ofJava, 'http', asWindows)).getToken();
    expect(requests).toEqual([
      { credentials: 'app:s3cret+1', body: 'grant_type=client_credentials&scope=a+b' },
    ]);
  });

  test("are taken from the environment for Strimzi's client, which also has an audience", async () => {
    vi.stubEnv('OAUTH_CLIENT_SECRET', 's3cret');
    const options = 'oauth.token.endpoint.uri="URL" oauth.client.id="app" oauth.audience="kafka"';
    await (await readLogin(strimzi + jaas(options))).getToken();
    expect(requests).toEqual([
      { credentials: 'app:s3cret', body: 'grant_type=client_credentials&audience=kafka' },
    ]);
  });

  test('are URL-encoded if the file says so', async () => {
    await (await readLogin(`${ofLibrdkafka}sasl.oauthbearer.header.urlencode=true`)).getToken();
    expect(requests[0]!.credentials).toBe('app:s3cret%2B1');
  });

  test.each([
    jaas('ssl.truststore.location="/etc/app/login-ca.pem"'),
    jaas('oauth.ssl.truststore.location="login-ca.pem"'),
    'https.ca.location=login-ca.pem',
  ])('are sent to a login service with its own CA: case %#', async (setting) => {
    expect(await (await readLogin(ofLibrdkafka + setting, 'https')).getToken()).toBe('t0ken');
  });

  test("are not sent to a login service that only the brokers' trust store knows", async () => {
    const login = await readLogin(`${ofLibrdkafka}ssl.truststore.location=login-ca.pem`, 'https');
    expect((await getError(login)).message).toContain('has a certificate signed by a CA that is not trusted');
    expect(requests).toEqual([]);
  });

  test.each([
    [
      401,
      '{"error":"invalid_client","error_description":"s3cret"}',
      true,
      'rejected the client id or the client secret (HTTP status 401, invalid_client)',
    ],
    [
      400,
      '{"error":"invalid_scope"}',
      true,
      'refused to issue a token to this client (HTTP status 400, invalid_scope)',
    ],
    [503, '{"error":"s3cret"}', false, 'is unavailable (HTTP status 503)'],
    [404, 's3cret', false, 'has no token endpoint at the configured path (HTTP status 404)'],
    [200, 's3cret', false, 'returned neither a token nor JSON with an access_token'],
  ])('explains the status %i', async (status, body, isRefusal, problem) => {
    answer = [status, body];
    const login = await readLogin(ofLibrdkafka);
    const error = await getError(login);
    expect(error.message).toBe(`the login service at ${new URL(login.url).origin} ${problem}`);
    expect(error instanceof TokenRefusedError).toBe(isRefusal);
  });

  test('explains a login service that is down', async () => {
    const login = await readLogin(ofLibrdkafka);
    await login.server[Symbol.asyncDispose]();
    expect((await getError(login)).message).toMatch(/is down: the connection was refused$/);
  });

  test('reach an application in both spellings, and do not show when the login is printed', async () => {
    const { server: _, url, ...tokenLogin } = await readLogin(ofJava);
    expect(inspect(tokenLogin, { showHidden: true, depth: 9 })).not.toContain('s3cret');
    using files = writeClientFiles({ bootstrapServers: ['kafka:9092'], tokenLogin });
    expect(parse(readFileSync(files.properties!, 'utf8'))).toEqual({
      'bootstrap.servers': 'kafka:9092',
      ...parse(oauth + ofJava.replace('URL', url)),
    });
    expect(files.environment).toMatchObject({
      KAFKA_SECURITY_PROTOCOL: 'SASL_PLAINTEXT',
      KAFKA_SASL_MECHANISM: 'OAUTHBEARER',
      KAFKA_SASL_OAUTHBEARER_METHOD: 'oidc',
      KAFKA_SASL_OAUTHBEARER_CLIENT_SECRET: 's3cret+1',
      KAFKA_SASL_OAUTHBEARER_EXTENSIONS: 'logicalCluster=lkc-1',
    });
  });
});

describe('a command', () => {
  const readCommand = async (command: string) =>
    (await read(`${oauth}sasl.oauthbearer.token.command=${command}`)).tokenLogin!;

  test('runs in the folder of the file', async () => {
    write('token.txt', 't0ken\r\n');
    expect(await (await readCommand('echo progress >&2; cat token.txt')).getToken()).toBe('t0ken');
  });

  test.each([
    ['echo s3cret; echo s3cret >&2; exit 3', 'exited with status 3'],
    ['echo Your token is s3cret', 'returned neither a token nor JSON'],
    ['true', 'returned neither a token nor JSON'],
  ])('that fails is explained without its output: %s', async (command, problem) => {
    expect((await getError(await readCommand(command))).message).toContain(
      `the command in sasl.oauthbearer.token.command ${problem}`,
    );
  });
});

test('a token is read from a file', async () => {
  const path = write('token.txt', '\ufefft0ken\n');
  for (const setting of [
    endpoint.replace('URL', `file:${path}`),
    jaas('oauth.access.token.location="token.txt"'),
  ])
    expect(await (await read(oauth + setting)).tokenLogin!.getToken()).toBe('t0ken');
});

test('a token expires as its response says, or else as it says itself, or else after two minutes', () => {
  vi.setSystemTime(1_000_000);
  onTestFinished(() => void vi.useRealTimers());
  const jwt = `e30.${Buffer.from('{"exp":5000}').toString('base64url')}.c2ln`;
  const texts = [`{"access_token":"${jwt}","expires_in":"60"}`, jwt, 'opaque'];
  expect(texts.map((each) => parseToken(each, 'a test').expiresAtMs)).toEqual([
    1_060_000, 5_000_000, 1_120_000,
  ]);
});

const useCommand = 'set sasl.oauthbearer.token.command to a command that prints a token';
const at = (url: string) => ofLibrdkafka.replace('URL', url);
test.each([
  [
    '',
    `the token endpoint for OAUTHBEARER is missing; set sasl.oauthbearer.token.endpoint.url, or ${useCommand}`,
  ],
  [
    endpoint.replace('URL', 'http://login.invalid') + jaas('clientId="app"'),
    `the client secret for OAUTHBEARER is missing; set sasl.oauthbearer.client.credentials.client.secret, or ${useCommand}`,
  ],
  [
    at('login.invalid/s3cret'),
    'the token endpoint must be a URL that begins with https://, http:// or file:',
  ],
  [jaas('oauth.refresh.token="s3cret"'), `kafka-chaos does not support oauth.refresh.token; ${useCommand}`],
  [
    `${at('https://login.invalid')}https.ca.location=gone.pem`,
    'for the login service, https.ca.location: there is no such file: gone.pem',
  ],
  [
    `${at('http://login.invalid')}sasl.oauthbearer.extensions=s3cret`,
    'a SASL extension must have a name of letters and a value, such as logicalCluster=lkc-abc123',
  ],
])('explains wrong settings without their secrets: case %#', async (settings, message) => {
  expect(await readError(oauth + settings)).toBe(message);
});

test('every file in the guide is accepted', async () => {
  vi.stubEnv('AWS_REGION', 'eu-central-1');
  const guide = readFileSync(join(import.meta.dirname, '../../../docs/guides/logins.md'), 'utf8');
  const logins = [];
  for (const [, file] of guide.matchAll(/^```properties\n(.*?)^```/gms))
    logins.push(Object.keys(await read(file!)).join());
  expect(logins).toEqual(['tls,login', ...Array(5).fill('tls,tokenLogin')]);
});

test('a saved response is valid only as long as its token', () => {
  const expiresAtS = Math.floor(Date.now() / 1_000) + 30;
  const token = `e30.${Buffer.from(JSON.stringify({ exp: expiresAtS })).toString('base64url')}.c2ln`;
  const response = JSON.stringify({ access_token: token, expires_in: 3_600 });
  expect(parseToken(response, 'the file').expiresAtMs).toBe(expiresAtS * 1_000);
  expect(parseToken(response, 'the service', { isFresh: true }).expiresAtMs).toBeGreaterThan(
    Date.now() + 3_000_000,
  );
});

test('an empty value turns off the check of the host name of the login service', async () => {
  const options = 'clientId="app" clientSecret="s3cret" ssl.truststore.location="login-ca.pem"';
  const { url } = await readLogin(endpoint + jaas(options), 'https');
  const readWith = async (more: string) =>
    (
      await read(
        oauth + endpoint.replace('URL', url.replace('127.0.0.1', 'localhost')) + jaas(options + more),
      )
    ).tokenLogin!;
  expect((await getError(await readWith(''))).message).toContain('not valid for this host name');
  expect(await (await readWith(' ssl.endpoint.identification.algorithm=""')).getToken()).toBe('t0ken');
});

test("another provider's login class is named as the obstacle", async () => {
  const file = `${oauth}sasl.login.callback.handler.class=com.example.CloudLoginCallbackHandler\n`;
  expect(await readError(file)).toMatch(
    /^kafka-chaos cannot run the class .* a command that prints a token$/,
  );
});

test('an extension for librdkafka can contain an escaped comma', async () => {
  const { extensions } = await readLogin(`${ofLibrdkafka}sasl.oauthbearer.extensions=pool=a\\,b,cluster=c\n`);
  expect(extensions).toEqual({ pool: 'a,b', cluster: 'c' });
});

test('a redirect of the login service is named', async () => {
  answer = [308, ''];
  expect((await getError(await readLogin(ofLibrdkafka))).message).toContain('redirects the request');
});
