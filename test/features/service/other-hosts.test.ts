/** A real process as the service, and a server in another network namespace. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { launchService } from '../../../src/features/service/run/launch-service.ts';
import type { ServiceOptions } from '../../../src/features/service/run/service-options.ts';
import { choosePort } from '../../choose-port.ts';
import { canCreateNamespaces, startNamespaceServer } from '../../namespace-server.ts';

vi.mock('../../../src/features/service/run/group.ts');

/** It connects only when it has an order, and closes the connection at once. */
const api = `
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
const { hostname, port } = new URL(process.env.DATABASE_URL);
createServer(async (request, response) => {
  const order = await text(request);
  connect(port, hostname.replace(/[[\\]]/g, '')).on('error', () => {}).end(order + '\\n', () => response.end());
}).listen(process.argv[2], '127.0.0.1', () => console.log('ready'));
`;

function createFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-hosts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function describeApi(databaseUrl: string): Promise<Partial<ServiceOptions>> {
  const [program, port] = [join(createFolder(), 'api.mjs'), await choosePort()];
  writeFileSync(program, api);
  vi.stubEnv('DATABASE_URL', databaseUrl);
  onTestFinished(() => void vi.unstubAllEnvs());
  return { command: `"${process.execPath}" ${program} ${port}`, input: [`http://127.0.0.1:${port}/orders`] };
}

/** Sends inputs until the service is stopped, or the server has an input. @returns why it was stopped */
async function sendInputs(
  options: Partial<ServiceOptions>,
  seen: readonly string[],
): Promise<string | undefined> {
  const folder = createFolder();
  const access = { bootstrapServers: [] };
  const end = new AbortController();
  const context = {
    cluster: { access, clientAccess: access },
    admin: {},
    clock: { now: () => performance.now() * 1e6 },
    record() {},
    say() {},
    signal: end.signal,
    logFileOf: (name: string) => join(folder, `${name}.log`),
  };
  const defaults = {
    input: [],
    outputCommand: 'true',
    instances: 1,
    record: '{"id":"{id}"}',
    patienceMs: 5_000,
  };
  await using cleanUp = new AsyncDisposableStack();
  const { inputs, signal } = await launchService(
    context as never,
    { ...defaults, ...options } as never,
    cleanUp,
  );
  cleanUp.defer(() => end.abort());
  inputs.write('warm-up', 20);
  await vi.waitUntil(() => signal.aborted || seen.some((line) => line.includes('"id"')), { timeout: 20_000 });
  return signal.reason?.message;
}

describe.runIf(canCreateNamespaces())('a server beyond this machine', () => {
  test.each(['IPv4', 'IPv6'])(
    'gets no connection from a service that dials it for each input, over %s',
    async (family) => {
      const { host, hostV6, port, seen } = await startNamespaceServer();
      const options = await describeApi(
        `postgres://${family === 'IPv4' ? host : `[${hostV6}]`}:${port}/shop`,
      );
      const reason = await sendInputs(options, seen);
      expect(seen).toEqual([]);
      expect(reason).toContain(`"allow-host: ${family === 'IPv4' ? host : hostV6}"`);
    },
  );

  test('gets no request if it is the input', async () => {
    const { host, port, seen } = await startNamespaceServer();
    const reason = await sendInputs({ command: 'sleep 60', input: [`http://${host}:${port}/orders`] }, seen);
    expect(seen).toEqual([]);
    expect(reason).toContain(`"allow-host: ${host}"`);
  });

  test('gets no connection from the input command', async () => {
    const { host, port, seen } = await startNamespaceServer();
    const inputCommand = `bash -c 'cat > /dev/tcp/${host}/${port}'`;
    const reason = await sendInputs(
      { command: 'sleep 60', input: ['the input command'], inputCommand },
      seen,
    );
    expect(seen).toEqual([]);
    expect(reason).toContain(`"allow-host: ${host}"`);
  });

  test.each<[string, (host: string) => string]>([
    ['its address', (host) => host],
    ['its range', () => '198.18.0.0/16'],
    ['every host', () => '*'],
  ])('gets the records if the user allows %s', async (_, name) => {
    const { host, port, seen } = await startNamespaceServer();
    const options = await describeApi(`postgres://${host}:${port}/shop`);
    expect(await sendInputs({ ...options, allowedHosts: [name(host)] }, seen)).toBeUndefined();
  });

  test('gets the records if it is a container of this machine', async () => {
    const { host, port, seen } = await startNamespaceServer('br-0123456789ab');
    expect(await sendInputs(await describeApi(`postgres://${host}:${port}/shop`), seen)).toBeUndefined();
  });
});
