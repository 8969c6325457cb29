import { spawnSync } from 'node:child_process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { platformaticApplication } from '../../../src/kafka/clients/platformatic.ts';
import { openRestartingProducer } from '../../../src/kafka/clients/restarting-producer.ts';
import { fakeBroker } from '../requests/fake-broker.ts';

test('@platformatic/kafka crashes if metadata lacks a partition, and is started again', async () => {
  const broker = await fakeBroker('topic', 2, 11);
  const crashes: Error[] = [];
  const producer = await openRestartingProducer(platformaticApplication, {
    access: { bootstrapServers: [broker.server] },
    clientId: 'test',
    topic: 'topic',
    acks: -1,
    settings: { metadataMaxAge: '1' },
    onCrash: (error) => crashes.push(error),
  });
  onTestFinished(async () => {
    await producer.close();
    broker.close();
  });
  let number = 0;
  const send = () => producer.send(1, `a/${number++}`);
  expect(await send()).toMatchObject({ outcome: 'ok' });

  broker.partitions = 0;
  const error = { name: 'CLIENT_CRASHED' };
  await vi.waitFor(async () => expect(await send()).toEqual({ outcome: 'unknown', error }));
  expect(await send()).toEqual({ outcome: 'fail', error });
  expect(crashes).toEqual([expect.any(TypeError)]);

  broker.partitions = 2;
  await vi.waitFor(async () => expect(await send()).toMatchObject({ outcome: 'ok' }), { timeout: 10_000 });
});

/** Runs a program with a guard in a process of its own. */
function execute(program: string) {
  const module = new URL('../../../src/kafka/clients/crash-guard.ts', import.meta.url);
  const code = `import { createCrashGuard } from '${module}';
    const guard = createCrashGuard(({ message }) => console.log('crash:', message));
    const throwLater = async (message) => void setTimeout(() => { throw new Error(message); });
    ${program}`;
  return spawnSync(process.execPath, ['--input-type=module', '--eval', code], { encoding: 'utf8' });
}

test('an unhandled rejection of a library is a crash, too', () => {
  expect(
    execute("await guard.call(async () => void Promise.reject(new Error('of the library')))"),
  ).toMatchObject({
    status: 0,
    stdout: 'crash: of the library\n',
  });
});

test('other uncaught errors still reach the listeners of the process, or end it', () => {
  const listen = "process.on('uncaughtException', ({ message }) => console.log('listener:', message));";
  const both = "await guard.call(() => throwLater('of the library')); await throwLater('of the program');";
  expect(execute(listen + both)).toMatchObject({
    status: 0,
    stdout: 'crash: of the library\nlistener: of the program\n',
  });
  expect(execute(both)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('Error: of the program'),
  });
});
