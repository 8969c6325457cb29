/** Real processes on this machine, which real commands kill, pause and start. */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { waitUntil } from '../../../src/base/promises.ts';
import { ask } from '../../../src/drivers/attached/ask.ts';
import type { AttachedNode } from '../../../src/drivers/attached/cluster-file.ts';
import { commandPausing, commandProcesses, followCommand } from '../../../src/drivers/attached/commands.ts';
import { NoEffectError } from '../../../src/faults/fault.ts';
import { kill } from '../../../src/faults/kill.ts';
import { stop } from '../../../src/faults/stop.ts';
import { RefusedError } from '../../../src/model/cluster/abilities/processes.ts';
import { type PingResult, pingRequest } from '../../../src/model/cluster/ping.ts';
import type { Node } from '../../../src/model/cluster/topology.ts';
import { choosePort } from '../../choose-port.ts';
import { createPidFile } from '../../processes.ts';

const node: Node = { name: 'broker-1', id: 1, roles: ['broker'] };

/** A program that answers every request, and the commands that act on it. */
async function service({ listensAfterMs = 0 } = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-commands-'));
  const [program, pid] = [join(folder, 'service.mjs'), join(folder, 'pid')];
  const port = await choosePort();
  writeFileSync(
    program,
    `import { createServer } from 'node:net';
     const server = createServer((socket) => socket.on('data', () => socket.write('answer')));
     setTimeout(() => server.listen(${port}, '127.0.0.1'), ${listensAfterMs});`,
  );
  const attached: AttachedNode = {
    name: 'broker-1',
    id: 1,
    roles: ['broker'],
    address: `127.0.0.1:${port}`,
    ports: {},
    start: `"${process.execPath}" ${program} & echo $! > ${pid}`,
    kill: `kill -KILL $(cat ${pid})`,
    stop: `kill -TERM $(cat ${pid})`,
    pause: `kill -STOP $(cat ${pid})`,
    resume: `kill -CONT $(cat ${pid})`,
    logs: `printf 'first\\nsecond\\n'`,
  };
  onTestFinished(() => {
    if (existsSync(pid)) spawn('kill', ['-KILL', readFileSync(pid, 'utf8').trim()]);
    rmSync(folder, { recursive: true, force: true });
  });
  const ping = () => ask(attached.address!, pingRequest('client'), { timeoutMs: 300, idleMs: 20 });
  const processes = commandProcesses(() => attached, ping);
  const becomes = (is: Partial<Awaited<ReturnType<typeof processes.state>>>) =>
    waitUntil(
      async () => {
        const state = await processes.state(node);
        return Object.entries(is).every(([key, value]) => state[key as keyof typeof state] === value);
      },
      { atMostMs: 10_000 },
    );
  const serves = () => waitUntil(async () => (await ping()).answer === 'bytes', { atMostMs: 10_000 });
  return { attached, processes, pausing: commandPausing(() => attached), becomes, serves };
}

test('a process that does not listen yet is not started again', async () => {
  const { processes, becomes } = await service({ listensAfterMs: 500 });
  await processes.start(node);
  const { startedAt } = await processes.state(node);
  await processes.start(node);
  expect(await becomes({ running: true, startedAt })).toBe(true);
});

describe.each([kill, stop])('the fault $kind', (fault) => {
  async function inject() {
    const { attached, processes, serves } = await service();
    await processes.start(node);
    await serves();
    const context = {
      cluster: { processes, downtime: true, isMember: () => true },
      signal: AbortSignal.any([]),
    };
    const active = await fault.inject(context as never, [node], fault.parameters.parse({}) as never);
    return { active, attached, serves };
  }

  test('is healed if the node has stayed down', async () => {
    const { active } = await inject();
    await active.undo();
    expect(await active.awaitHealed()).toMatchObject({ 'broker-1 serves': true });
  });

  test('does not count if a supervisor has restarted the node', async () => {
    const { active, attached, serves } = await inject();
    spawn(attached.start!, { shell: true, stdio: 'ignore' });
    await serves();
    await active.undo();
    await expect(active.awaitHealed()).rejects.toThrow(NoEffectError);
  });
});

test('commands start, pause, resume, stop and kill a process, as its port shows', async () => {
  const { processes, pausing, becomes, serves } = await service();
  expect(await processes.state(node)).toMatchObject({ running: false });
  await processes.start(node);
  expect(await serves()).toBe(true);
  await pausing.pause(node);
  expect(await becomes({ running: true, paused: true })).toBe(true);
  await pausing.resume(node);
  expect(await becomes({ running: true, paused: false })).toBe(true);
  const first = await processes.state(node);
  for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
    const { startedAt } = await processes.state(node);
    await processes.signal(node, signal);
    await processes.waitForExit(node, startedAt, { atMostMs: 5_000 });
    expect((await processes.state(node)).running).toBe(false);
    await processes.start(node);
    expect(await serves()).toBe(true);
  }
  expect((await processes.state(node)).startedAt).not.toBe(first.startedAt);
});

test('a dead broker is started although its router holds connections for 3 s before it closes them', async () => {
  const attached: AttachedNode = { ...node, roles: ['broker'], ports: {}, kill: 'true', start: 'true' };
  const processes = commandProcesses(
    () => attached,
    async (_, { timeoutMs = 1_000 } = {}) =>
      ({ answer: timeoutMs > 3_000 ? 'closed' : 'silent' }) as PingResult,
  );
  await processes.signal(node, 'SIGKILL');
  expect(await processes.state(node)).toMatchObject({ running: false, paused: false });
  await processes.start(node);
  expect(await processes.state(node)).toMatchObject({ running: true, startedAt: 'start 1' });
});

test('names the command that is missing or fails', async () => {
  const { attached, processes } = await service();
  delete attached.stop;
  await expect(processes.signal(node, 'SIGTERM')).rejects.toThrow(
    new RefusedError('cluster.yaml has no "stop" command for broker-1'),
  );
  attached.kill = 'echo "no such host" >&2; exit 255';
  await expect(processes.signal(node, 'SIGKILL')).rejects.toThrow(
    'the "kill" command for broker-1 failed with exit code 255: no such host',
  );
});

test('a log has the time before each line', async () => {
  const { attached } = await service();
  const lines = await Array.fromAsync(followCommand(attached));
  expect(lines).toEqual([
    expect.stringMatching(/^\[\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d,\d{3}\] first$/),
    expect.stringMatching(/second$/),
  ]);
});

test('the end of a log also ends the processes that its script has started', async () => {
  const pid = createPidFile();
  const { attached } = await service();
  const lines = followCommand({
    ...attached,
    logs: `sh -c 'sleep 60 & echo $! > ${pid.path}; echo a; wait'`,
  });
  await lines.next();
  await lines.return(undefined);
  await pid.waitForEnd();
});
