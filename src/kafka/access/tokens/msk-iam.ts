/**
 * Tokens for Amazon MSK with IAM, from AWS's own signer. Only AWS's Java library has the mechanism
 * AWS_MSK_IAM. MSK accepts the same signature as a token for OAUTHBEARER, on the same port.
 */
import { createRequire } from 'node:module';
import { UsageError } from '../../../base/errors.ts';
import { findOptionalPackage } from '../../../base/optional-package.ts';
import { describeInstallCommand } from '../../../base/program-name.ts';
import { TokenError } from '../../../model/cluster/token-login.ts';
import type { JaasOptions } from '../jaas.ts';
import type { TokenSource } from './token.ts';

const signerPackage = 'aws-msk-iam-sasl-signer-js';
type Signer = typeof import('aws-msk-iam-sasl-signer-js');

/** The signer has no such options, and without them it would log in as somebody else, or not at all. */
const unsupportedOptions = ['awsRoleExternalId', 'awsRoleAccessKeyId'];

/**
 * @param servers the addresses of brokers, whose host names contain the region
 * @throws UsageError if the signer is not installed, or the region is not known
 */
export function mskIamSource(jaas: JaasOptions, servers: readonly string[]): TokenSource {
  const unsupported = unsupportedOptions.find((option) => option in jaas);
  if (unsupported !== undefined) {
    throw new UsageError(
      `kafka-chaos does not support ${unsupported}; define the role in an AWS profile, and name that profile with awsProfileName`,
    );
  }
  const signer = loadSigner();
  const region = findRegion(servers);
  const { awsProfileName, awsRoleArn, awsRoleSessionName } = jaas;
  // In the same order as AWS's Java library.
  const sign = () => {
    if (awsProfileName) return signer.generateAuthTokenFromProfile({ region, awsProfileName });
    if (!awsRoleArn) return signer.generateAuthToken({ region });
    return signer.generateAuthTokenFromRole({
      region,
      awsRoleArn,
      ...(awsRoleSessionName && { awsRoleSessionName }),
    });
  };
  const identity = awsProfileName
    ? ` for the profile ${awsProfileName}`
    : awsRoleArn
      ? ` for the role ${awsRoleArn}`
      : '';
  return {
    name: 'AWS',
    async fetchToken() {
      // The messages of AWS's errors can quote a signed request.
      const { token, expiryTime } = await sign().catch(({ name, code }: NodeJS.ErrnoException) => {
        throw new TokenError(
          `there are no AWS credentials${identity} (${code ?? name}; check them with "aws sts get-caller-identity")`,
        );
      });
      return { value: token, expiresAtMs: expiryTime };
    },
  };
}

function loadSigner(): Signer {
  const path = findOptionalPackage(signerPackage);
  if (path !== undefined) return createRequire(import.meta.url)(path);
  throw new UsageError(
    `a login with AWS IAM needs a package: run "${describeInstallCommand(signerPackage)}"`,
  );
}

/**
 * The host name comes first, because the default region of the user can be another than that of the cluster.
 */
function findRegion(servers: readonly string[]): string {
  const [, ofHost] = /\.kafka(?:-serverless)?\.([a-z\d-]+)\.amazonaws\.com/i.exec(servers.join()) ?? [];
  const region = ofHost?.toLowerCase() || process.env.AWS_REGION || process.env.AWS_DEFAULT_REGION;
  if (region) return region;
  throw new UsageError(
    'the address of the broker does not contain the AWS region of the cluster; set the environment variable AWS_REGION',
  );
}
