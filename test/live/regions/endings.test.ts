/** A run that cannot work, or is interrupted, says why and leaves no cluster and no MirrorMaker. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { listResources } from '../engine.ts';
import { resultsFolder, start } from '../program.ts';

const run = (...args: string[]) => start(['run', 'planned-move', '--out', resultsFolder(), ...args]);
const listMirrorMakers = () => String(spawnSync('pgrep', ['-f', 'connect.mirror.MirrorMaker']).stdout);

test.each([
  [
    'standby.session.timeout.ms=soon',
    /MirrorMaker 4\.3\.1 did not start \(exit code \d\): .*session\.timeout\.ms/,
  ],
  [
    'topics=orders',
    /MirrorMaker 4\.3\.1 does not copy the topic, because its filters match no topic; its log/,
  ],
])('with %s, one sentence names the cause', async (setting, sentence) => {
  const { status, stdout } = await run('--set', `mirror:${setting}`).ended;
  console.log(stdout);
  expect(status).toBe(2);
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(sentence);
  expect(await listResources()).toEqual([]);
  expect(listMirrorMakers()).toBe('');
});

test.each([/booting the standby cluster/, /copied the first offsets/])('Ctrl-C at %s', async (moment) => {
  const program = run();
  await program.says(moment);
  program.process.kill('SIGINT');
  const { status, stderr } = await program.ended;
  expect(status, stderr).toBe(2);
  expect(await listResources()).toEqual([]);
  expect(listMirrorMakers()).toBe('');
});

test('after a kill -9, MirrorMaker ends, and both clusters are removed', async () => {
  const program = run();
  await program.says(/copied the first offsets/);
  expect(listMirrorMakers()).not.toBe('');
  program.process.kill('SIGKILL');
  await program.ended;
  await expect.poll(listMirrorMakers, { timeout: 10_000 }).toBe('');
  await expect.poll(listResources, { timeout: 60_000 }).toEqual([]);
});
