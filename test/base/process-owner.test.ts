import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getOwnLabel, isOwnerDead, isOwnerVisible, isOwnUser } from '../../src/base/process-owner.ts';

/** The label of this process, with changes. */
const label = (changes: object = {}) => JSON.stringify({ ...JSON.parse(getOwnLabel()), ...changes });

test('a cluster belongs to a process that still runs', () => {
  expect(isOwnerDead(label())).toBe(false);
  expect(isOwnerDead(label({ pid: 2 ** 22 + 1 }))).toBe(true);
  // The system has given the pid to another process.
  expect(isOwnerDead(label({ startedAt: 'earlier' }))).toBe(true);
  // Earlier versions did not store the namespace of the pid.
  expect(isOwnerDead(label({ startedAt: 'earlier', pids: undefined }))).toBe(true);
  expect(isOwnerDead(label({ boot: 'before the last boot', recordedBoot: undefined }))).toBe(true);
});

test('a cluster belongs to one user of one machine or container', () => {
  expect(isOwnUser(label({ pid: 1, startedAt: 'earlier', recordedBoot: 'the previous boot' }))).toBe(true);
  for (const change of [{ user: 'another' }, { user: undefined }, { host: 'another' }, { pids: 'another' }])
    expect([change, isOwnUser(label(change))]).toEqual([change, false]);
  expect(isOwnUser('')).toBe(false);
});

test.runIf(process.platform === 'linux')(
  'a killed process is dead before its parent has noticed it',
  async () => {
    // `sleep` never asks for the exit status of its child.
    const parent = spawn('sh', ['-c', 'sleep 30 & echo $!; exec sleep 30'], {
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    const [pid] = await once(parent.stdout, 'data');
    const stat = () => readFileSync(`/proc/${Number(pid)}/stat`, 'utf8').split(' ');
    const zombie = label({ pid: Number(pid), startedAt: stat()[21] });
    expect(isOwnerDead(zombie)).toBe(false);
    await expect.poll(() => readFileSync(`/proc/${parent.pid}/cmdline`, 'utf8')).toMatch(/^sleep/);
    process.kill(Number(pid));
    await expect.poll(() => stat()[2]).toBe('Z');
    expect(isOwnerDead(zombie)).toBe(true);
    parent.kill();
  },
);

test('a process of another host or container may run, although it is not visible', () => {
  const clone = { boot: 'of a clone', recordedBoot: 'of a clone' };
  for (const other of [{ host: 'elsewhere' }, { pids: 'pid:[1]' }, clone]) {
    const hidden = label({ ...other, pid: 2 ** 22 + 1 });
    expect(isOwnerDead(hidden)).toBe(false);
    expect(isOwnerVisible(hidden)).toBe(false);
  }
  expect(isOwnerVisible(label())).toBe(true);
});
