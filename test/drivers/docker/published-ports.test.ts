import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { startWithPorts } from '../../../src/drivers/docker/published-ports.ts';

type Bindings = Record<string, { HostIp: string; HostPort: string }[]>;
/** What goes wrong with a container. Any other text is the error of its start. */
type Trouble = 'omits a port' | 'exits' | (string & {});

/** @param troubles one for each container, in turn */
function createEngine(...troubles: Trouble[]) {
  const requested: Bindings[] = [];
  const existing = new Set<object>();
  const createContainer = async ({ HostConfig, name }: Docker.ContainerCreateOptions) => {
    const bindings: Bindings = HostConfig!.PortBindings;
    const trouble = troubles[requested.push(bindings) - 1];
    const container = {
      async start() {
        if (trouble !== undefined && !['omits a port', 'exits'].includes(trouble)) throw new Error(trouble);
      },
      inspect: async () => ({
        Name: name,
        Config: { Image: 'helper' },
        State: { Running: trouble !== 'exits', ExitCode: 2 },
        NetworkSettings: {
          Ports: { ...bindings, ...(trouble && { '9093/tcp': [] }) },
          Networks: { bridge: { IPAddress: '172.17.0.2' } },
        },
      }),
      remove: async () => existing.delete(container),
    };
    existing.add(container);
    return container;
  };
  const docker = { createContainer } as unknown as Docker;
  return { requested, existing, start: () => startWithPorts(docker, 'x', 'proxy', {}, [9092, 9093]) };
}

test('names the number of each port, so that it is the same inside a virtual machine', async () => {
  const { start, requested } = createEngine();
  const numbers = [9092, 9093].map((await start()).publishedPort);
  expect(new Set([0, ...numbers]).size).toBe(3);
  expect(requested.flatMap(Object.values)).toEqual(
    numbers.map((port) => [{ HostIp: '127.0.0.1', HostPort: String(port) }]),
  );
});

test.each([
  'omits a port',
  'Bind for 127.0.0.1:40001 failed: port is already allocated',
  'listen tcp4 127.0.0.1:40001: bind: address already in use',
  'Ports are not available: exposing port TCP 127.0.0.1:40001',
])('replaces the container: %s', async (trouble) => {
  const { start, requested, existing } = createEngine(trouble);
  const { container, publishedPort } = await start();
  expect([...existing]).toEqual([container]);
  expect(String(publishedPort(9093))).toBe(requested[1]!['9093/tcp']![0]!.HostPort);
});

test.each([
  ['exits', 'exited with status 2'],
  ['no space left on device', 'no space left'],
])('does not try other ports for another problem: %s', async (trouble, message) => {
  const { start, existing } = createEngine(trouble);
  await expect(start()).rejects.toThrow(message);
  expect(existing.size).toBe(0);
});
