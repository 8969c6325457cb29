/** AWS's signer is real. Its keys are made up, and a local server stands in for STS. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { findOptionalPackage } from '../../../src/base/optional-package.ts';
import { readClientConfig } from '../../../src/kafka/access/client-config.ts';
import { readError, write } from './scene.ts';

vi.mock('../../../src/base/optional-package.ts', { spy: true });

const file = (options = '') =>
  `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=AWS_MSK_IAM\nsasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required ${options};`;

beforeEach(() => {
  for (const name of Object.keys(process.env)) if (name.startsWith('AWS_')) vi.stubEnv(name, undefined);
  const variables = {
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_ENDPOINT_URL: 'http://127.0.0.1:1',
    AWS_ACCESS_KEY_ID: 'OFENVIRONMENT',
    AWS_SECRET_ACCESS_KEY: 's3cret',
    AWS_REGION: 'us-east-1',
    AWS_CONFIG_FILE: write('aws-config', ''),
    AWS_SHARED_CREDENTIALS_FILE: write(
      'aws-keys',
      '[staging]\naws_access_key_id=OFPROFILE\naws_secret_access_key=s3cret',
    ),
  };
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
});
afterEach(() => void vi.unstubAllEnvs());

/** @returns the key and the region of the token */
async function sign(content: string, server = 'kafka.invalid:9098'): Promise<string> {
  const { tokenLogin } = await readClientConfig(write('client.properties', content), expect.unreachable, [
    server,
  ]);
  const url = new URL(Buffer.from(await tokenLogin!.getToken(), 'base64url').toString());
  const [key, , region] = url.searchParams.get('X-Amz-Credential')!.split('/');
  return `${key} in ${region}`;
}

test.each([
  ['b-1.shop.abc123.c2.kafka.eu-west-1.amazonaws.com:9098', 'eu-west-1'],
  ['boot-abc123.c1.kafka-serverless.ap-south-1.amazonaws.com:9098', 'ap-south-1'],
  ['kafka.invalid:9098', 'us-east-1'],
])('the region of %s is %s', async (server, region) => {
  expect(await sign(file(), server)).toBe(`OFENVIRONMENT in ${region}`);
});

test("reads a file with AWS's handler for OAUTHBEARER", async () => {
  const handler =
    'sasl.login.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler';
  expect(await sign(`security.protocol=SASL_PLAINTEXT\nsasl.mechanism=OAUTHBEARER\n${handler}`)).toBe(
    'OFENVIRONMENT in us-east-1',
  );
});

test('signs with the key of a profile, and with no other key if the profile is missing', async () => {
  expect(await sign(file('awsProfileName="staging"'))).toBe('OFPROFILE in us-east-1');
  await expect(sign(file('awsProfileName="gone"'))).rejects.toThrow(
    'there are no AWS credentials for the profile gone',
  );
});

test('signs with the key of a role', async () => {
  const requests: object[] = [];
  await using sts = createServer(async (request, response) => {
    requests.push(Object.fromEntries(new URLSearchParams(await text(request))));
    const key = `<AccessKeyId>OFROLE</AccessKeyId><SecretAccessKey>s3cret</SecretAccessKey><SessionToken>s3cret</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>`;
    response.end(
      `<AssumeRoleResponse><AssumeRoleResult><Credentials>${key}</Credentials></AssumeRoleResult></AssumeRoleResponse>`,
    );
  });
  await once(sts.listen(0, '127.0.0.1'), 'listening');
  vi.stubEnv('AWS_ENDPOINT_URL', `http://127.0.0.1:${(sts.address() as AddressInfo).port}`);
  const role = 'arn:aws:iam::000000000000:role/chaos';
  expect(await sign(file(`awsRoleArn="${role}" awsRoleSessionName="watch"`))).toBe('OFROLE in us-east-1');
  expect(requests).toMatchObject([{ Action: 'AssumeRole', RoleArn: role, RoleSessionName: 'watch' }]);
});

test('says what is missing', async () => {
  expect(await readError(file('awsRoleExternalId="s3cret"'))).toMatch(
    /does not support awsRoleExternalId; define the role in an AWS profile/,
  );
  vi.stubEnv('AWS_REGION', undefined);
  expect(await readError(file())).toMatch(/set the environment variable AWS_REGION$/);
  vi.mocked(findOptionalPackage).mockReturnValueOnce(undefined);
  expect(await readError(file())).toMatch(/needs a package: run "npm install .*aws-msk-iam-sasl-signer-js"$/);
});
