/** What root on Debian gets installed and started. The programs and the engine's socket are stand-ins. */
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { nameSocketFile } from '../../../../src/base/socket-file.ts';
import { startDaemon } from '../../../../src/drivers/docker/engine/daemon.ts';
import { connectEngine } from '../../../../src/drivers/docker/engine/engine.ts';

const socket = nameSocketFile(`engine-of-test-${process.pid}`);
let folder: string;
let isSystemSocket: boolean;

vi.mock('../../../../src/drivers/docker/engine/address.ts', async (original) => ({
  ...(await original<object>()),
  findEngineAddresses: () => [{ uri: `unix://${socket}`, how: 'a socket', chosen: false }],
  isSystemAddress: () => isSystemSocket,
  useAddress() {},
}));
vi.mock('../../../../src/drivers/docker/engine/daemon.ts', () => ({ startDaemon: vi.fn() }));
vi.mock('../../../../src/base/lock.ts', () => ({ withLock: (_: string, work: () => unknown) => work() }));
vi.mock('../../../../src/base/run-command.ts', async (original) => ({
  ...(await original<object>()),
  findProgram: (name: string) => [join(folder, name)].find((path) => existsSync(path)),
}));
vi.mock('../../../../src/base/read-files.ts', async (original) => {
  const actual = await original<typeof import('../../../../src/base/read-files.ts')>();
  const readIfExists = (path: string) =>
    path === '/etc/os-release' ? 'ID=debian' : actual.readIfExists(path);
  return { ...actual, readIfExists };
});

const addProgram = (name: string, script = '') =>
  writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
const addApt = (script: string) => addProgram('apt-get', `echo "$*" >>"${folder}/calls"\n${script}`);
const listAptCalls = () => readFileSync(join(folder, 'calls'), 'utf8').split('\n').filter(Boolean);
const connect = () => connectEngine({ install: true, say() {} });

describe.runIf(process.platform === 'linux')('as root on Debian', () => {
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-programs-'));
    isSystemSocket = true;
    writeFileSync(join(folder, 'calls'), '');
    addApt('');
    symlinkSync('/bin/sh', join(folder, 'sh'));
    vi.stubEnv('PATH', folder);
    for (const name of ['KAFKA_CHAOS_NO_INSTALL', 'DOCKER_CERT_PATH', 'DOCKER_TLS_VERIFY'])
      vi.stubEnv(name, undefined);
    vi.spyOn(process, 'getuid').mockReturnValue(0);
    vi.mocked(startDaemon).mockReset();
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
    rmSync(folder, { recursive: true });
  });

  test('a fresh machine gets its package lists and Docker without a question', async () => {
    addApt(`[ "$1" = update ] && : >"${folder}/lists"; [ -e "${folder}/lists" ]`);
    await connect();
    const install = expect.stringMatching(/^install -y .* docker.io iptables$/);
    expect(listAptCalls()).toEqual([install, 'update', install]);
    expect(startDaemon).toHaveBeenCalledOnce();
  });

  test.each([
    ['docker-ce-cli', 'docker', 'install Docker Engine and start it, or set DOCKER_HOST'],
    ['podman-docker', 'podman', 'systemctl start podman.socket'],
  ])('%s is not removed', async (conflict, program, advice) => {
    addProgram(program);
    addApt(`printf 'The following packages will be REMOVED:\\n  ${conflict}\\nThe following NEW packages will be installed:\\n  docker.io\\n'
      case "$*" in *--no-remove*) echo 'E: Packages need to be removed but remove is disabled.' >&2; exit 100; esac`);
    const error = await connect().catch((error) => error);
    expect(error.message).toContain(`would remove ${conflict},`);
    expect(error.message).toContain(advice);
    expect(startDaemon).not.toHaveBeenCalled();
  });

  test('another failure of apt-get is shown as it is', async () => {
    addApt('echo "E: No space left on device"; exit 100');
    await expect(connect()).rejects.toThrow(
      /^apt-get failed with exit code 100: E: No space left on device$/,
    );
  });

  test('a stopped Docker is started', async () => {
    addProgram('dockerd');
    await connect();
    expect(startDaemon).toHaveBeenCalledOnce();
    expect(listAptCalls()).toEqual([]);
  });

  test('a stopped Docker stays stopped with KAFKA_CHAOS_NO_INSTALL=1', async () => {
    addProgram('dockerd');
    vi.stubEnv('KAFKA_CHAOS_NO_INSTALL', '1');
    await expect(connect()).rejects.toThrow(
      /start it with "systemctl start docker" \(KAFKA_CHAOS_NO_INSTALL is set/,
    );
    expect(startDaemon).not.toHaveBeenCalled();
  });

  test('an engine that answers is used, and is not replaced by Docker after it has stopped', async () => {
    isSystemSocket = false;
    const engine = createServer((_, response) => response.end('{}')).listen(socket);
    onTestFinished(() => void engine.close());
    await connect();
    await engine[Symbol.asyncDispose]();
    await expect(connect()).rejects.toThrow(/^the engine at a socket no longer answers/);
    expect(listAptCalls()).toEqual([]);
    expect(startDaemon).not.toHaveBeenCalled();
  });
});
