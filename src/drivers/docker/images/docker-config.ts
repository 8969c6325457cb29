/** The logins and proxies for images and builds, from the Docker CLI's configuration and the environment. */
import { join } from 'node:path';
import { UsageError } from '../../../base/errors.ts';
import { readJsonIfValid } from '../../../base/read-files.ts';
import { rememberNamedSecrets } from '../../../base/secrets/known-secrets.ts';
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

const loopback = /(^|\/\/|[@>])(localhost|127\.[\d.]+|\[::1\])([:/,<]|$)/;

/** A proxy or a mirror on this machine's loopback can be reached only from the host's network. */
export const chooseNetwork = (addresses: readonly (string | undefined)[]): 'host' | 'default' =>
  addresses.some((each = '') => loopback.test(each)) ? 'host' : 'default';

/** Returns the variables that name the user's proxies, and the network from which they can be reached. */
export function readProxies(goProxy = process.env.GOPROXY): {
  variables: Record<string, string>;
  network: 'host' | 'default';
} {
  const { env } = process;
  // These come first, because the user has chosen them for containers.
  const { httpProxy, httpsProxy, noProxy } = readDockerConfig().proxies?.default ?? {};
  const addresses = {
    GOPROXY: goProxy,
    HTTP_PROXY: httpProxy || env.HTTP_PROXY || env.http_proxy,
    HTTPS_PROXY: httpsProxy || env.HTTPS_PROXY || env.https_proxy,
  };
  rememberNamedSecrets(addresses);
  const all = Object.entries({ ...addresses, NO_PROXY: noProxy || env.NO_PROXY || env.no_proxy });
  return {
    // An empty variable would replace the value of a company's own Go image.
    variables: Object.fromEntries(all.flatMap(([name, value]) => (value ? [[name, value]] : []))),
    network: chooseNetwork(Object.values(addresses)),
  };
}
