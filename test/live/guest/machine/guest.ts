/**
 * A virtual machine in QEMU, with software emulation and without a network. After a first run of the tests,
 * `node guest.ts` starts a guest that later runs use instead of booting their own.
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describeEnding, launch } from '../../../../src/base/launch.ts';
import { install } from '../../engines/stand-ins/engines.ts';
import { waitFor } from '../../in-use/cluster/wait-for.ts';
import type { Calls } from './agent.ts';
import { imageDisk, packageDisk } from './data-disks.ts';
import { guestFolder, provideSystem } from './system-disk.ts';

export interface Guest extends AsyncDisposable {
  call<Name extends keyof Calls>(
    name: Name,
    ...args: Parameters<Calls[Name]>
  ): Promise<Awaited<ReturnType<Calls[Name]>>>;
}

const agentSocket = join(guestFolder, 'agent.sock');
const consoleLog = join(guestFolder, 'console.log');

/** Boots a guest, unless one is running. */
export async function provideGuest(): Promise<Guest> {
  await using undo = new AsyncDisposableStack();
  const socket = await connectAgent().catch(async () => {
    undo.use(await boot());
    return await waitFor('QEMU listens', () => connectAgent());
  });
  undo.defer(() => void socket.destroy());
  const call = callOver(socket);
  // QEMU holds the call back until the agent has opened its port.
  await call('shell', 'true');
  const cleanUp = undo.move();
  return { call, [Symbol.asyncDispose]: () => cleanUp.disposeAsync() };
}

async function boot(): Promise<AsyncDisposable> {
  await install({ 'qemu-system-x86_64': 'qemu-system-x86' });
  const system = await provideSystem();
  const disks = [system.disk, imageDisk, packageDisk];
  const options = [
    ['-accel', 'tcg', '-cpu', 'Nehalem', '-smp', '2', '-m', '6G'],
    // The guest's clock advances by a nanosecond for each instruction. So the timeouts of Kafka and of
    // kafka-chaos hold, however slow or busy this machine is.
    ['-icount', 'shift=0'],
    ['-nodefaults', '-nic', 'none', '-display', 'none', '-no-reboot', '-serial', `file:${consoleLog}`],
    ['-kernel', system.kernel, '-initrd', system.initrd],
    ['-append', 'root=/dev/vda rw console=ttyS0 quiet panic=-1'],
    ...disks.map((file) => ['-drive', `file=${file},format=raw,if=virtio,snapshot=on`]),
    ['-chardev', `socket,id=agent,path=${agentSocket},server=on,wait=off`],
    ['-device', 'virtio-serial', '-device', 'virtserialport,chardev=agent,name=agent'],
  ].flat();
  // QEMU ends with this process, even after a kill -9.
  const qemu = launch(['setpriv', '--pdeathsig=KILL', 'nice', '-n', '15', 'qemu-system-x86_64', ...options], {
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  void qemu.exited.then((ending) => ending.status === 0 || console.error(`QEMU ${describeEnding(ending)}`));
  return { [Symbol.asyncDispose]: () => qemu.end() };
}

async function connectAgent(): Promise<Socket> {
  const socket = connect(agentSocket);
  await once(socket, 'connect');
  return socket;
}

function callOver(socket: Socket): Guest['call'] {
  const waiting = new Map<string, PromiseWithResolvers<never>>();
  createInterface({ input: socket }).on('line', (line) => {
    const { id, result, error } = JSON.parse(line);
    if (error === undefined) waiting.get(id)?.resolve(result as never);
    else waiting.get(id)?.reject(new Error(error));
    waiting.delete(id);
  });
  socket.once('close', () => {
    for (const { reject } of waiting.values()) reject(new Error(`the guest has ended; see ${consoleLog}`));
  });
  return (name, ...args) => {
    const id = randomUUID();
    const response = Promise.withResolvers<never>();
    waiting.set(id, response);
    socket.write(`${JSON.stringify({ id, name, args })}\n`, (error) => error && response.reject(error));
    return response.promise;
  };
}

if (import.meta.main) await boot();
