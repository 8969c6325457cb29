/** A run that cannot work, or is interrupted, says why and leaves no cluster and no MirrorMaker. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { noTopic } from '../../../src/features/mirror/run/mirror-maker.ts';
import { regionMessages } from '../../../src/features/mirror/run/regions.ts';
import { listResources } from '../engine.ts';
import { resultsFolder, start } from '../program.ts';

const run = (...args: string[]) => start(['run', 'planned-move', '--out', resultsFolder(), ...args]);
const listMirrorMakers = () => String(spawnSync('pgrep', ['-f', 'connect.mirror.MirrorMaker']).stdout);

test.each([
  // The words of Kafka's ConfigException.
  ['standby.session.timeout.ms=soon', 'soon for configuration session.timeout.ms'],
  ['topics=orders', noTopic],
])('with %s, the output names the cause', async (setting, cause) => {
  const { status, stdout } = await run('--set', `mirror:${setting}`).ended;
  console.log(stdout);
  expect(status).toBe(2);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(cause);
  expect(await listResources()).toEqual([]);
  expect(listMirrorMakers()).toBe('');
});

test.each(['booting', 'awaitingOffsets'] as const)('Ctrl-C while %s', async (moment) => {
  const program = run();
  await program.says(regionMessages[moment]);
  program.process.kill('SIGINT');
  const { status, stderr } = await program.ended;
  expect(status, stderr).toBe(2);
  expect(await listResources()).toEqual([]);
  expect(listMirrorMakers()).toBe('');
});

test('after a kill -9, MirrorMaker ends, and both clusters are removed', async () => {
  const program = run();
  await program.says(regionMessages.awaitingOffsets);
  expect(listMirrorMakers()).not.toBe('');
  program.process.kill('SIGKILL');
  await program.ended;
  await expect.poll(listMirrorMakers, { timeout: 10_000 }).toBe('');
  await expect.poll(listResources, { timeout: 60_000 }).toEqual([]);
});
