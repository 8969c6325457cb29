import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readMavenSettings } from '../../../../src/drivers/docker/images/maven.ts';

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'kafka-chaos-home-'));
  for (const name of ['HOME', 'DOCKER_CONFIG']) vi.stubEnv(name, home);
  for (const name of ['HTTPS_PROXY', 'https_proxy', 'NO_PROXY', 'no_proxy']) vi.stubEnv(name, undefined);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

test('without settings or a proxy, Maven keeps its defaults', () => {
  const { options, network } = readMavenSettings();
  expect(options).not.toContain('--settings');
  expect(network).toBe('default');
});

test('HTTPS_PROXY becomes a proxy of Maven, with its login and exceptions', () => {
  vi.stubEnv('HTTPS_PROXY', 'ci:a%3Cb%26c@localhost:3128');
  vi.stubEnv('NO_PROXY', '.example.com, nexus');
  const { files, network } = readMavenSettings();
  expect(files.at(-1)!.content).toContain(
    '<host>localhost</host><port>3128</port><username>ci</username><password>a&lt;b&amp;c</password><nonProxyHosts>*.example.com|*nexus<',
  );
  expect(network).toBe('host');
});

test("the user's settings win, and bring only the variables that they name", () => {
  const settings = `<url>https://nexus.example.com</url><password>\${env.NEXUS_TOKEN}</password>`;
  mkdirSync(join(home, '.m2'));
  writeFileSync(join(home, '.m2/settings.xml'), settings);
  vi.stubEnv('NEXUS_TOKEN', 'abc');
  vi.stubEnv('HTTPS_PROXY', 'http://localhost:3128');
  const { files, options, env, network } = readMavenSettings();
  expect(String(files.at(-1)!.content)).toBe(settings);
  expect(options.slice(-2)).toEqual(['--settings', files.at(-1)!.name]);
  expect({ env, network }).toEqual({ env: { NEXUS_TOKEN: 'abc' }, network: 'default' });
});
