/**
 * Logins with AWS IAM. Nothing here reaches AWS: the key is made up, and the broker is Apache Kafka with a
 * validator of this test.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { runCommand } from '../../../src/base/run-command.ts';
import { ensurePrograms } from '../../../src/drivers/docker/engine/install.ts';
import { runMaven } from '../../../src/drivers/docker/images/maven.ts';
import { createAuthority } from '../../../src/drivers/docker/security/certificates.ts';
import { readClientConfig } from '../../../src/kafka/access/client-config.ts';
import { tokenRejection } from '../../../src/kafka/requests/explain-refusal.ts';
import { fetchKafka, host, type KafkaProcesses, startKafka } from './kafka-process.ts';
import { createTeamTopic } from './team-topic.ts';
import { createUserFolder } from './user-folder.ts';

const aws = {
  AWS_ACCESS_KEY_ID: 'AKIAMADEUPFORTHETEST',
  AWS_SECRET_ACCESS_KEY: 'made/up+aws/s3cret',
  AWS_REGION: 'eu-central-1',
  AWS_EC2_METADATA_DISABLED: 'true',
};
const clientConfig = `
security.protocol=SASL_SSL
sasl.mechanism=AWS_MSK_IAM
sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;
sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMClientCallbackHandler
`;
/** Every token begins like this. */
const tokenStart = btoa('https://kafka.eu-central-1.');

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-msk-'));
let printToken: string[];

beforeAll(async () => {
  const sources = join(import.meta.dirname, 'msk');
  const classPath = [await fetchKafka('3.9.2'), join(folder, 'aws/*'), folder].join(delimiter);
  await ensurePrograms(
    [{ program: 'javac', package: 'default-jdk-headless' }],
    'to compile a validator',
    console.log,
  );
  await runMaven([`-DoutputDirectory=${join(folder, 'aws')}`, 'dependency:copy-dependencies'], sources);
  await runCommand('javac', ['-cp', classPath, '-d', folder, 'PrintToken.java', 'SignatureValidator.java'], {
    cwd: sources,
  });
  printToken = ['-cp', classPath, 'PrintToken'];
});
afterAll(() => rmSync(folder, { recursive: true }));

function readSignedParts(token: string): Record<string, string> {
  const url = new URL(Buffer.from(token, 'base64url').toString());
  url.searchParams.delete('User-Agent');
  return { host: url.host, path: url.pathname, ...Object.fromEntries(url.searchParams) };
}

test.each([
  ['a key', aws],
  ['a temporary key', { ...aws, AWS_SESSION_TOKEN: 'made/up+session=' }],
])("for %s, the token has the same signature as that of AWS's Java library", async (_, variables) => {
  const { env } = createUserFolder(variables);
  const signInJava = async () => readSignedParts((await runCommand('java', printToken, { env })).trim());
  let ofJava = await signInJava();
  // The library reads the clock twice. If a new second begins in between, its token is valid for less than
  // 900 s.
  while (Number(ofJava['X-Amz-Expires']) < 900) ofJava = await signInJava();

  onTestFinished(() => void vi.useRealTimers().unstubAllEnvs());
  for (const [name, value] of Object.entries({ ...variables, AWS_PROFILE: undefined }))
    vi.stubEnv(name, value);
  vi.setSystemTime(ofJava['X-Amz-Date']!.replace(/(....)(..)(..T..)(..)/, '$1-$2-$3:$4:'));
  writeFileSync(join(folder, 'client.properties'), clientConfig);
  const { tokenLogin } = await readClientConfig(join(folder, 'client.properties'), console.log);
  const own = readSignedParts(await tokenLogin!.getToken());
  console.log({ ofJava, own });
  expect(own).toEqual(ofJava);
  expect(own['X-Amz-Signature']).toMatch(/^[\da-f]{64}$/);
});

describe('a broker that checks the signature', () => {
  let kafka: KafkaProcesses;
  let address: string;
  const ca = join(folder, 'ca.pem');
  beforeAll(async () => {
    const authority = await createAuthority();
    const { certificate, key } = await authority.issue('kafka', [host]);
    writeFileSync(ca, authority.certificate);
    writeFileSync(join(folder, 'broker.pem'), `${key}\n${certificate}`);
    const options = `keyId="${aws.AWS_ACCESS_KEY_ID}" secretKey="${aws.AWS_SECRET_ACCESS_KEY}" region="${aws.AWS_REGION}"`;
    kafka = await startKafka({
      version: '3.9.2',
      listeners: { IAM: 'SASL_SSL' },
      classPath: [folder],
      settings: {
        'ssl.keystore.type': 'PEM',
        'ssl.keystore.location': join(folder, 'broker.pem'),
        'listener.name.iam.sasl.enabled.mechanisms': 'OAUTHBEARER',
        'listener.name.iam.oauthbearer.sasl.jaas.config': `org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker" ${options};`,
        'listener.name.iam.oauthbearer.sasl.server.callback.handler.class': 'SignatureValidator',
      },
    });
    await createTeamTopic(kafka);
    address = `${host}:${kafka.brokers[0]!.ports.IAM}`;
  });
  afterAll(() => kafka?.[Symbol.asyncDispose]());

  /** MSK has certificates of a public CA, so the file names no trust store. */
  async function watch(variables: typeof aws, file: string, ...args: string[]) {
    const user = createUserFolder({ ...variables, NODE_EXTRA_CA_CERTS: ca });
    const ended = await user.run(
      'watch',
      address,
      '--client-config',
      user.write('client.properties', file),
      ...args,
    );
    expect(user.findLeaks([variables.AWS_SECRET_ACCESS_KEY, tokenStart])).toEqual([]);
    return { ...ended, readRun: user.readRun };
  }

  test('lets watch in', async () => {
    const { status, readRun } = await watch(aws, clientConfig, '--for', '5s', '--out', 'results');
    const { decision, safety } = readRun('results');
    expect([status, decision?.verdict, safety.lost]).toEqual([2, 'no change', 0]);
    expect(safety.acknowledged).toBeGreaterThan(0);
  });

  test("accepts the token of AWS's Java library, from a command", async () => {
    const command = `sasl.oauthbearer.token.command=java '${printToken.join("' '")}'`;
    expect((await watch(aws, clientConfig + command, '--dry-run')).status).toBe(0);
  });

  test.each([
    ['key', { AWS_SECRET_ACCESS_KEY: 'another/made-up/s3cret' }],
    ['region', { AWS_REGION: 'us-east-1' }],
  ])('refuses a wrong %s', async (_, wrong) => {
    const { status, text } = await watch({ ...aws, ...wrong }, clientConfig);
    expect(text).toContain(`${address} ${tokenRejection}`);
    expect(status).toBe(64);
  });
});
