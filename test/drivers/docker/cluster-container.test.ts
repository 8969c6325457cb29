import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import os from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connectTestcontainers } from '../../../src/drivers/docker/cluster-container.ts';

/** Starts a fake engine that reports its name as its version. @returns its address */
async function startEngine(name: string): Promise<string> {
  const server = createServer((_, response) => response.end(JSON.stringify({ ServerVersion: name })));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server[Symbol.asyncDispose]());
  return `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test('uses the engine in DOCKER_HOST, whatever the configuration of Testcontainers says', async () => {
  const home = mkdtempSync(join(os.tmpdir(), 'kafka-chaos-home-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(home, { recursive: true });
  });
  const other = await startEngine('other');
  writeFileSync(join(home, '.testcontainers.properties'), `tc.host=${other}\ndocker.host=${other}\n`);
  vi.stubEnv('HOME', home);
  vi.stubEnv('DOCKER_HOST', await startEngine('chosen'));
  const connecting = connectTestcontainers();
  expect(os.homedir()).toBe(home);
  expect((await connecting).info.containerRuntime.serverVersion).toBe('chosen');
});
