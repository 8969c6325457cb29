/** The parts of the Docker CLI's configuration that concern images: logins and proxies. */
import { join } from 'node:path';
import { UsageError } from '../../../base/errors.ts';
import { readJsonIfValid } from '../../../base/read-files.ts';
import { getConfigFolder } from '../engine/address.ts';

export interface DockerConfig {
  auths?: Record<string, { auth?: string; username?: string; password?: string; identitytoken?: string }>;
  credsStore?: string;
  credHelpers?: Record<string, string>;
  proxies?: Record<string, { httpProxy?: string; httpsProxy?: string; noProxy?: string }>;
}

export const dockerConfigPath = (): string => join(getConfigFolder(), 'config.json');

export const readDockerConfig = (): DockerConfig => readJsonIfValid(dockerConfigPath()) ?? {};

/** @throws UsageError if the variable is not JSON */
export function readAuthVariable(): DockerConfig {
  try {
    return JSON.parse(process.env.DOCKER_AUTH_CONFIG || '{}') ?? {};
  } catch {
    // The message of the parser would quote the secret.
    throw new UsageError("DOCKER_AUTH_CONFIG is not valid JSON; use the format of Docker's config.json");
  }
}
