/** Mirrors, logins and proxies. test/live/engines/registry.test.ts uses them with a real registry. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { maskText } from '../../../../src/base/secrets/mask-text.ts';
import { compileLocally } from '../../../../src/drivers/docker/images/compile-go.ts';
import type { DockerConfig } from '../../../../src/drivers/docker/images/docker-config.ts';
import { readProxies } from '../../../../src/drivers/docker/images/docker-config.ts';
import { findGo, readGoProxy } from '../../../../src/drivers/docker/images/go.ts';
import { findLogin } from '../../../../src/drivers/docker/images/registry-login.ts';
import { listMirrorNames } from '../../../../src/drivers/docker/images/source.ts';

const say = vi.fn();
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-company-'));
  say.mockClear();
  for (const name of Object.keys(process.env)) {
    if (/proxy$|_PREFIX$|^DOCKER_/i.test(name)) vi.stubEnv(name, undefined);
  }
  vi.stubEnv('DOCKER_CONFIG', folder);
  vi.stubEnv('PATH', folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const configure = (config: DockerConfig) =>
  writeFileSync(join(folder, 'config.json'), JSON.stringify(config));
const install = (name: string, script: string) =>
  writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
const login = async (registry: string) => (await findLogin(registry, say))?.authconfig;

test.each([
  ['apache/kafka:4.4.0', ['a.example/hub/apache/kafka:4.4.0']],
  ['golang:1.19', ['a.example/hub/golang:1.19', 'a.example/hub/library/golang:1.19']],
  ['b.example/kafka', []],
  ['registry:5000/kafka', []],
  ['localhost/kafka', []],
])('the names of %s in a mirror', (name, names) => {
  vi.stubEnv('TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX', 'a.example/hub/');
  expect(listMirrorNames(name)).toEqual(names);
  vi.stubEnv('KAFKA_CHAOS_IMAGE_PREFIX', '');
  expect(listMirrorNames(name)).toEqual([]);
});

test('refuses a URL as the prefix', () => {
  vi.stubEnv('KAFKA_CHAOS_IMAGE_PREFIX', 'https://a.example');
  expect(() => listMirrorNames('golang')).toThrow(/^KAFKA_CHAOS_IMAGE_PREFIX must be/);
});

test('each registry gets only its own login, which is masked afterwards', async () => {
  configure({
    auths: {
      'https://index.docker.io/v1/': { auth: btoa('ann:Hub:7-secret') },
      'a.example': { auth: btoa('old:old') },
    },
  });
  vi.stubEnv('DOCKER_AUTH_CONFIG', '{"auths":{"https://a.example":{"identitytoken":"t"}}}');
  expect(await login('docker.io')).toMatchObject({ username: 'ann', password: 'Hub:7-secret' });
  expect(await login('a.example')).toEqual({ identitytoken: 't', serveraddress: 'a.example' });
  expect(await login('a.example:5000')).toBeUndefined();
  expect(maskText('got Hub:7-secret')).toBe('got ***');
});

test("a registry's own helper comes before the store", async () => {
  configure({ credsStore: 'store', credHelpers: { 'a.example': 'own' } });
  install('docker-credential-own', `echo '{"Username":"<token>","Secret":"t"}'`);
  install('docker-credential-store', 'echo credentials not found in native keychain; exit 1');
  expect(await login('a.example')).toMatchObject({ identitytoken: 't' });
  expect(await login('b.example')).toBeUndefined();
  expect(say).not.toHaveBeenCalled();
});

test('reports broken sources of logins without their content', async () => {
  configure({ credsStore: 'missing', credHelpers: { 'a.example': 'broken' } });
  install('docker-credential-broken', 'echo hunter2');
  await login('a.example');
  await login('b.example');
  vi.stubEnv('DOCKER_AUTH_CONFIG', 'hunter2');
  await expect(login('a.example')).rejects.toThrow(/^DOCKER_AUTH_CONFIG is not valid JSON; .*config.json$/);
  expect(say.mock.calls.flat()).toEqual([
    'the credential helper docker-credential-broken failed; to see why, run: echo a.example | docker-credential-broken get',
    'the credential helper docker-credential-missing is not on the PATH',
  ]);
});

test("the Go image gets the user's proxies, and the host's network only to reach one", () => {
  vi.stubEnv('https_proxy', 'http://localhost:3128');
  expect(readProxies()).toEqual({ variables: { HTTPS_PROXY: 'http://localhost:3128' }, network: 'host' });
  configure({ proxies: { default: { httpsProxy: 'http://a.example', noProxy: 'localhost' } } });
  expect(readProxies()).toEqual({
    variables: { HTTPS_PROXY: 'http://a.example', NO_PROXY: 'localhost' },
    network: 'default',
  });
});

test('the Go of this machine compiles for the engine', async () => {
  vi.stubEnv('GOOS', 'darwin');
  install('go', 'echo $GOOS/$GOARCH > "$3/node-host"');
  await compileLocally('go', 's390x', folder);
  expect(readFileSync(join(folder, 'node-host'), 'utf8')).toBe('linux/s390x\n');
});

test.each([
  ['echo go version go1.19.8 linux/amd64', undefined],
  ['echo go version go1.9 linux/amd64', undefined],
  ['echo "go.mod requires go >= 1.27.0" >&2; exit 1', undefined],
  ['echo go version go1.27.0 linux/amd64', 'go'],
  ['echo go version go1.100rc1 darwin/arm64', 'go'],
])('a Go that answers with %s is used only if it is recent', async (script, found) => {
  vi.stubEnv('XDG_CACHE_HOME', folder);
  install('go', script);
  expect(await findGo()).toBe(found);
});

test("the Go image gets the proxy of an old Go's own settings, but not its default", async () => {
  vi.stubEnv('GOPROXY', undefined);
  install('go', '[ "$GOENV" = off ] && echo https://default.example || echo https://company.example');
  expect(await readGoProxy()).toBe('https://company.example');
  install('go', 'echo https://default.example');
  expect(await readGoProxy()).toBeUndefined();
});
