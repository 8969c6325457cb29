/** Real processes that connect to a stand-in for the team's real cluster. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { hasProcFolder } from '../../../src/base/process-table.ts';
import { runAsProcesses } from '../../../src/features/service/run/runtime.ts';
import { guardConnections } from '../../../src/kafka/workloads/connection-guard.ts';
import { startProgram } from '../../../src/kafka/workloads/program.ts';
import { choosePort } from '../../choose-port.ts';

async function chooseKafkaPort(): Promise<number> {
  const port = await choosePort();
  vi.stubEnv('KAFKA_CHAOS_KAFKA_PORTS', String(port));
  onTestFinished(() => void vi.unstubAllEnvs());
  return port;
}

/** A process of its own, because the ports of this process count as those of the test cluster. */
async function startRealBroker(): Promise<number> {
  const port = await chooseKafkaPort();
  const script = `require('net').createServer((each) => each.on('error', () => {})).listen(${port}, '127.0.0.1', console.log)`;
  const broker = spawn(process.execPath, ['--eval', script], { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void broker.kill());
  await once(broker.stdout, 'data');
  return port;
}

const connectTo = (port: number): string => `require('net').connect(${port}, '127.0.0.1', console.log)`;
const toCommand = (script: string): string => `exec "${process.execPath}" -e "${script}"`;

async function startService(port: number, bootstrapServers: string[] = []) {
  const connected = Promise.withResolvers<unknown>();
  const found = Promise.withResolvers<Error>();
  const guard = await guardConnections({ bootstrapServers }, { onRefusal: found.resolve });
  onTestFinished(() => guard[Symbol.asyncDispose]());
  const scene = { emit() {}, onServiceLine: connected.resolve, guard };
  const runtime = runAsProcesses(toCommand(connectTo(port)), { bootstrapServers }, {}, scene);
  onTestFinished(() => runtime[Symbol.asyncDispose]());
  const instance = await runtime.addInstance(() => {});
  const findProblem = () => connected.promise.then(() => Promise.race([found.promise, sleep(1_200)]));
  return { instance, found: found.promise, findProblem };
}

describe.runIf(hasProcFolder())('a service', () => {
  test('is killed when it connects to another cluster', async () => {
    const port = await startRealBroker();
    const { instance, found } = await startService(port);
    expect((await found).message).toContain(`connected to port ${port} of 127.0.0.1, which is not the test`);
    expect(instance.pid()).toBeUndefined();
  });

  test('may connect to the test cluster', async () => {
    const port = await startRealBroker();
    expect(await (await startService(port, [`127.0.0.1:${port}`])).findProblem()).toBeUndefined();
  });

  test('may connect to a port of its Compose file, at which kafka-chaos listens', async () => {
    const port = await chooseKafkaPort();
    const server = createServer((client) => client.on('error', () => {})).listen(port, '127.0.0.1');
    onTestFinished(() => void server.close());
    expect(await (await startService(port)).findProblem()).toBeUndefined();
  });

  test('with only a health check does not start if it connects to another cluster', async () => {
    const started = startProgram({
      command: toCommand(connectTo(await startRealBroker())),
      health: `http://127.0.0.1:${await choosePort()}/`,
      access: { bootstrapServers: [] },
      signal: new AbortController().signal,
      onOtherCluster() {},
    });
    await expect(started).rejects.toThrow(/^your service was killed/);
  });
});
