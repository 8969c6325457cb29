import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { unescape as decode } from 'node:querystring';
import { EnvironmentError } from '../../../base/errors.ts';
import { escapeXml } from '../../../base/text/markup.ts';
import type { ContainerFile } from '../tar.ts';
import { chooseNetwork, readProxies } from './download-proxies.ts';

/** Not /root, because a company's own image may have another user. */
const home = '/tmp/maven';

interface MavenSettings {
  options: string[];
  files: ContainerFile[];
  env: Record<string, string>;
  network: string;
}

/** Gives Maven in a container the mirrors, logins and proxies of this machine. */
export function readMavenSettings(): MavenSettings {
  const own = ['settings.xml', 'settings-security.xml']
    .filter((name) => existsSync(join(homedir(), '.m2', name)))
    .map((name) => ({ name: `${home}/${name}`, content: readFileSync(join(homedir(), '.m2', name)) }));
  const { HTTPS_PROXY, NO_PROXY = '' } = readProxies().variables;
  // Maven ignores these variables, and somebody who has no Maven has no settings for it either.
  const files =
    own.length === 0 && HTTPS_PROXY
      ? [{ name: `${home}/settings.xml`, content: formatProxy(HTTPS_PROXY, NO_PROXY) }]
      : own;
  const text = files.map(({ content }) => content).join();
  // In CI, passwords usually come from the environment.
  const variables = Array.from(text.matchAll(/\$\{env\.(\w+)\}/g), ([, name]) => name!);
  const env = Object.fromEntries(variables.map((name) => [name, process.env[name] ?? '']));
  return {
    options: [
      `-Dmaven.repo.local=${home}/repository`,
      `-Dsettings.security=${home}/settings-security.xml`,
      ...files.flatMap(({ name }) => (name.endsWith('/settings.xml') ? ['--settings', name] : [])),
    ],
    files: [{ name: `${home}/`, content: '' }, ...files],
    env,
    network: chooseNetwork([...(text.match(/<(url|host)>[^<]*/g) ?? []), ...Object.values(env)]),
  };
}

function formatProxy(address: string, exceptions: string): string {
  const url = URL.parse(address.includes('://') ? address : `http://${address}`);
  if (url === null)
    throw new EnvironmentError('HTTPS_PROXY is not a URL such as http://proxy.example.com:3128');
  const fields = {
    host: url.hostname,
    port: url.port || (url.protocol === 'https:' ? '443' : '80'),
    username: decode(url.username),
    password: decode(url.password),
    nonProxyHosts: (exceptions.match(/[^\s,]+/g) ?? []).map((host) => `*${host}`).join('|'),
  };
  const elements = Object.entries(fields).map(
    ([name, value]) => value && `<${name}>${escapeXml(value)}</${name}>`,
  );
  return `<settings><proxies><proxy>${elements.join('')}</proxy></proxies></settings>`;
}
