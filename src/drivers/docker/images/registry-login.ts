/**
 * Finds the user's login for a registry. The engine stores none, so each pull has to bring it.
 *
 * Testcontainers exports its own lookup only as a part of its pull, which drops the errors of a download, and
 * ignores `docker login` as soon as DOCKER_AUTH_CONFIG is set.
 */
import { text } from 'node:stream/consumers';
import { launch } from '../../../base/launch.ts';
import type { Say } from '../../../base/say.ts';
import { rememberSecret } from '../../../base/secrets/known-secrets.ts';
import { type DockerConfig, dockerConfigPath, readAuthVariable, readDockerConfig } from './docker-config.ts';
import { dockerHub } from './source.ts';

type Credentials = { username: string; password: string } | { identitytoken: string };

export interface RegistryLogin {
  /** In the form of the Docker API. */
  authconfig: Credentials & { serveraddress: string };
  /** The variable, file or program that had the login, for messages. */
  origin: string;
}

/** The key under which `docker login` stores the login for Docker Hub. */
const hubAddress = 'https://index.docker.io/v1/';

/** A helper may ask the user to unlock a keychain. */
const helperTimeoutMs = 60_000;

/** A credential helper that fails is reported and skipped, because the image may be public. */
export async function findLogin(registry: string, say: Say): Promise<RegistryLogin | undefined> {
  const serveraddress = getHost(registry) === dockerHub ? hubAddress : registry;
  const configs = { DOCKER_AUTH_CONFIG: readAuthVariable(), [dockerConfigPath()]: readDockerConfig() };
  for (const [place, config] of Object.entries(configs)) {
    const helper = findEntry(config.credHelpers, registry) ?? config.credsStore;
    const program = `docker-credential-${helper}`;
    const ofHelper = helper ? await askHelper(program, serveraddress, say) : undefined;
    const credentials = ofHelper ?? readStored(config, registry);
    if (credentials === undefined) continue;
    rememberSecret('password' in credentials ? credentials.password : credentials.identitytoken);
    return { authconfig: { ...credentials, serveraddress }, origin: ofHelper ? program : place };
  }
  return undefined;
}

/** The keys of a configuration can be hosts or URLs. */
function getHost(address: string): string {
  const host = address.replace(/^https?:\/\//, '').split('/')[0]!;
  return host === `index.${dockerHub}` ? dockerHub : host;
}

function findEntry<T>(entries: Record<string, T> | undefined, registry: string): T | undefined {
  const isOfRegistry = ([address]: [string, T]): boolean => getHost(address) === getHost(registry);
  return entries?.[registry] ?? Object.entries(entries ?? {}).find(isOfRegistry)?.[1];
}

function readStored({ auths }: DockerConfig, registry: string): Credentials | undefined {
  const { auth, username, password, identitytoken } = findEntry(auths, registry) ?? {};
  if (identitytoken) return { identitytoken };
  if (!auth) return username && password ? { username, password } : undefined;
  rememberSecret(auth);
  const [name = '', ...rest] = Buffer.from(auth, 'base64').toString().split(':');
  return { username: name, password: rest.join(':') };
}

async function askHelper(program: string, address: string, say: Say): Promise<Credentials | undefined> {
  // It gets no process group, because it may ask for a passphrase in the terminal.
  const { child, closed } = launch([program, 'get'], { stdio: ['pipe', 'pipe', 'ignore'] });
  child.stdin!.end(address);
  const limit = setTimeout(() => {
    child.kill('SIGKILL');
    child.stdout!.destroy();
  }, helperTimeoutMs);
  const [stdout, { status, error }] = await Promise.all([text(child.stdout!).catch(() => ''), closed]);
  clearTimeout(limit);
  try {
    const { Username: username, Secret: secret } = JSON.parse(status === 0 ? stdout : '');
    if (!secret) return undefined;
    return username === '<token>' ? { identitytoken: secret } : { username, password: secret };
  } catch {
    if (error?.code === 'ENOENT') say(`the credential helper ${program} is not on the PATH`);
    else if (!stdout.includes('credentials not found')) {
      // Its output is not shown, because it may contain the secret.
      say(`the credential helper ${program} failed; to see why, run: echo ${address} | ${program} get`);
    }
    return undefined;
  }
}
