/** Real processes and connections. The service is always silent, as it is while its requests are dropped. */

import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { launch } from '../../../src/base/launch.ts';
import type { readIfExists } from '../../../src/base/read-files.ts';
import { findRemoteControl } from '../../../src/base/remote-control.ts';
import { findProgram } from '../../../src/base/run-command.ts';
import {
  killService,
  pauseService,
  stopService,
} from '../../../src/features/service/run/faults/instances.ts';
import { startInstances } from '../../../src/features/service/run/instances.ts';
import { runAsProcesses } from '../../../src/features/service/run/runtime.ts';
import { createPidFile } from '../../processes.ts';

const system = vi.hoisted(() => ({ hasProc: true }));
vi.mock('../../../src/base/read-files.ts', async (original) => {
  const real = await original<{ readIfExists: typeof readIfExists }>();
  const isHidden = (path: string) => path.startsWith('/proc/') && !system.hasProc;
  return { ...real, readIfExists: (path: string) => (isHidden(path) ? undefined : real.readIfExists(path)) };
});

/** It exits when the broker closes its connection. */
const program = `'${process.execPath}' -e 'process.title = process.env.TITLE ?? "app"; net.connect(process.env.PORT, "127.0.0.1")'`;
const detachedService = `'${process.execPath}' -e 'child_process.spawn(process.env.SERVICE, { shell: true, detached: true })'`;

async function start(command: string, { count = 1, clients = 1, runsElsewhere = false } = {}) {
  const sockets: Socket[] = [];
  const broker = createServer((socket) => sockets.push(socket.resume())).listen(0, '127.0.0.1');
  await once(broker, 'listening');
  const environment = { PORT: String((broker.address() as AddressInfo).port), SERVICE: program };
  if (runsElsewhere) launch(program, { env: environment });
  const { signal } = new AbortController();
  const emit = vi.fn();
  const access = { bootstrapServers: [`127.0.0.1:${environment.PORT}`] };
  const runtime = runAsProcesses(command, access, environment, { emit });
  const app = await startInstances(runtime, { count: 1, clock: performance, emit, signal } as never);
  const countConnections = () => sockets.filter(({ destroyed }) => !destroyed).length;
  const disconnect = () => {
    for (const socket of sockets) socket.destroy();
  };
  onTestFinished(async () => {
    await runtime[Symbol.asyncDispose]();
    broker.close();
    disconnect();
  });
  await expect.poll(countConnections, { timeout: 10_000 }).toBe(clients);
  await app.startOthers();
  const service = {
    ...app,
    instances: Array(count).fill(app.instances[0]),
    hasOutput: async () => false,
  };
  const inject = (fault: Pick<typeof killService, 'inject'>) =>
    fault.inject({ service, cluster: {}, signal } as never, null, { instance: 1 });
  return { inject, emit, countConnections, disconnect };
}

const refusal = 'signals would not reach your service';

test.each([1, 2])('no fault counts if the service runs elsewhere, with %i instances', async (count) => {
  const { inject, emit } = await start('sleep 60', { count, runsElsewhere: true });
  for (const fault of [killService, pauseService, stopService])
    await expect(inject(fault)).rejects.toThrow(refusal);
  expect(emit).not.toHaveBeenCalled();
});

test.each([
  ['a worker has left the process group', `${program} & ${detachedService}`, 2],
  ['only a tunnel is connected', `TITLE=ssh ${program}`, 1],
])('a crash does not count if %s', async (_, command, clients) => {
  const { inject } = await start(command, { clients });
  await expect(inject(killService)).rejects.toThrow(refusal);
});

test.for([true, false])('a service behind wrappers is killed, with /proc: %s', async (hasProc, { skip }) => {
  skip(!hasProc && findProgram('lsof') === undefined);
  using _ = vi.spyOn(system, 'hasProc', 'get').mockReturnValue(hasProc);
  const { inject, countConnections } = await start(`(${program}; true) | cat`, { count: 2 });
  expect((await inject(killService)).evidence).toMatchObject({ instance: 1 });
  await expect.poll(countConnections, { timeout: 10_000 }).toBe(0);
});

test('a service can be killed after another fault has closed its connections', async () => {
  const pid = createPidFile();
  const { inject, disconnect } = await start(`${program}; echo $$ > ${pid.path}; sleep 60`, { count: 2 });
  disconnect();
  await pid.waitForStart();
  expect((await inject(killService)).evidence).toMatchObject({ instance: 1 });
});

test.each([
  ['docker run --rm -e A="b; c" shop', 'docker'],
  ['cd shop && TAG=$(git describe) exec /usr/bin/podman run shop 2>&1 | tee log', 'podman'],
  ['docker build . && sudo -E docker-compose up', 'docker-compose'],
  ['kubectl run -i shop', 'kubectl'],
  ["ssh host 'cd shop; ./app'", 'ssh'],
  ['docker compose up -d db && ./app', undefined],
  ['"./my app" & kubectl port-forward db 5432', undefined],
  ['DB=$(docker port db) python app.py --profile docker', undefined],
  ['./docker/start.sh', undefined],
])('the remote control in %s is %s', (command, program) => {
  expect(findRemoteControl(command)).toBe(program);
});
