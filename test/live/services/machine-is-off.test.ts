/** A broker that is cut off answers no SYN of a Compose project, although a gateway stands in its place. */
import { expect, test } from 'vitest';
import { executeIn } from '../../../src/drivers/docker/execute.ts';
import { docker } from '../engine.ts';
import { resultsFolder } from '../program.ts';
import { copyShop } from './shop.ts';

const dial = `
import socket, sys
for port in sys.argv[1:]:
    try: socket.create_connection(('kafka-chaos-gateway', int(port)), 2).close(); print('connected')
    except OSError as error: print(type(error).__name__)`;

test('only the attempts to connect to that broker time out', async () => {
  const running = (await copyShop()).chaos(
    'run',
    'broker-is-cut-off',
    '--no-retry',
    '--out',
    resultsFolder(),
  );
  await running.says(/partition: \d+/);
  const find = async (name: string) => (await docker.listContainers({ filters: { name: [name] } }))[0]!;
  const [worker, gateway] = [await find('kafka-chaos-.*-worker-1'), await find('kafka-chaos-[^-]*-gateway$')];
  // A route with one server stands for a broker, and one with several for the bootstrap address.
  const ports = Array.from(gateway.Command.matchAll(/ (\d+)=[^, ]+(?= |$)/g), ([, port]) => port!);
  const { stdout } = await executeIn(docker.getContainer(worker.Id), ['python3', '-c', dial, ...ports]);
  running.process.kill('SIGINT');
  await running.ended;
  expect(stdout.trim().split('\n').sort()).toEqual(['TimeoutError', 'connected', 'connected']);
});
