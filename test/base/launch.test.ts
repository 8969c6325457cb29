import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { describeEnding, launch } from '../../src/base/launch.ts';
import { createPidFile } from '../processes.ts';

test('ending a group kills a grandchild that ignores SIGTERM, also after the shell has exited', async () => {
  const pid = createPidFile();
  const shell = launch(`trap "" TERM; sleep 60 & echo $! > ${pid.path}`, { group: 'dependent' });
  await shell.exited;
  expect(pid.isRunning()).toBe(true);
  await shell.end('SIGTERM', 50);
  await pid.waitForEnd();
});

test('a program that is missing has an ending, too', async () => {
  const program = launch(['/no/such/program'], { group: 'dependent' });
  await program.end();
  expect(describeEnding(await program.closed)).toBe('could not start (spawn /no/such/program ENOENT)');
});

test('kill -9 ends dependent groups, but neither independent nor released ones', async () => {
  const pids = [createPidFile(), createPidFile(), createPidFile()] as const;
  const [independent, released, dependent] = pids;
  const script = `
    const { launch } = await import('./src/base/launch.ts');
    const start = (file, group) => launch('sleep 60 & echo $! > ' + file + '; wait', { group });
    start('${independent.path}', 'independent');
    start('${released.path}', 'dependent').release();
    start('${dependent.path}', 'dependent');
    console.log('ready');`;
  const parent = launch([process.execPath, '--input-type=module', '--eval', script]);
  onTestFinished(() => parent.end());
  await once(parent.child.stdout!, 'data');
  for (const pid of pids) await pid.waitForStart();
  await parent.end('SIGKILL');
  await dependent.waitForEnd();
  expect([independent.isRunning(), released.isRunning()]).toEqual([true, true]);
});
