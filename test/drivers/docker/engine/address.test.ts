import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { findEngineAddresses } from '../../../../src/drivers/docker/engine/address.ts';

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'kafka-chaos-home-'));
  vi.stubEnv('HOME', home);
  for (const name of ['DOCKER_HOST', 'DOCKER_CONTEXT', 'DOCKER_CONFIG']) vi.stubEnv(name, '');
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  rmSync(home, { recursive: true });
});

function write(path: string, text: string): void {
  mkdirSync(dirname(join(home, path)), { recursive: true });
  writeFileSync(join(home, path), text);
}

function writeContext(name: string, host: string): void {
  const id = createHash('sha256').update(name).digest('hex');
  write('.docker/config.json', JSON.stringify({ currentContext: name }));
  write(`.docker/contexts/meta/${id}/meta.json`, JSON.stringify({ Endpoints: { docker: { Host: host } } }));
}

describe.skipIf(process.platform === 'win32')('findEngineAddresses', () => {
  it('returns only DOCKER_HOST if it is set', () => {
    writeContext('a', 'unix:///a');
    vi.stubEnv('DOCKER_HOST', 'tcp://far:2375');
    expect(findEngineAddresses()).toEqual([{ uri: 'tcp://far:2375', how: 'DOCKER_HOST', chosen: true }]);
  });

  it('returns only the current Docker context if there is one', () => {
    writeContext('colima', 'unix:///colima.sock');
    expect(findEngineAddresses()).toEqual([
      { uri: 'unix:///colima.sock', how: 'the Docker context "colima"', chosen: true },
    ]);
  });

  it('finds the certificates of a context', () => {
    writeContext('far', 'tcp://far:2376');
    const folder = `.docker/contexts/tls/${createHash('sha256').update('far').digest('hex')}/docker`;
    write(`${folder}/ca.pem`, '');
    expect(findEngineAddresses()[0]?.certificates).toBe(join(home, folder));
  });

  it('finds the certificates in ~/.docker only with DOCKER_TLS_VERIFY', () => {
    write('.docker/ca.pem', '');
    vi.stubEnv('DOCKER_HOST', 'tcp://far:2376');
    for (const name of ['DOCKER_TLS_VERIFY', 'DOCKER_CERT_PATH']) vi.stubEnv(name, '');
    expect(findEngineAddresses()[0]?.certificates).toBeUndefined();
    vi.stubEnv('DOCKER_TLS_VERIFY', '1');
    expect(findEngineAddresses()[0]?.certificates).toBe(join(home, '.docker'));
  });

  it('otherwise returns the default sockets, beginning with the system one', () => {
    vi.stubEnv('XDG_RUNTIME_DIR', '/run/user/7');
    const found = findEngineAddresses();
    expect(found[0]?.uri).toBe('unix:///var/run/docker.sock');
    expect(found.map(({ uri }) => uri)).toContain('unix:///run/user/7/docker.sock');
    expect(found.some(({ chosen }) => chosen)).toBe(false);
  });

  it.each([
    [0, true],
    [1000, false],
  ])("tries Podman's system socket only as root (user %i)", (user, isTried) => {
    vi.spyOn(process, 'getuid').mockReturnValue(user);
    expect(findEngineAddresses().some(({ uri }) => uri === 'unix:///run/podman/podman.sock')).toBe(isTried);
  });

  it.each(['', 'default'])('ignores the context "%s"', (name) => {
    writeContext(name, 'unix:///x');
    expect(findEngineAddresses()[0]?.uri).toBe('unix:///var/run/docker.sock');
  });

  it('ignores an invalid configuration', () => {
    write('.docker/config.json', '{');
    expect(findEngineAddresses()[0]?.uri).toBe('unix:///var/run/docker.sock');
  });
});
