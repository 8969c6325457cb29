/** An engine that cannot cause some faults, because of its seccomp profile and its devices. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startDocker, stateFolder } from './stand-ins/engines.ts';
import { expectExit, useEngine } from './stand-ins/situation.ts';

const [netlink, netfilter] = [16, 12];
const [notPermitted, protocolNotSupported] = [1, 93];
const isEqual = (value: number, index: number) => ({ index, value, op: 'SCMP_CMP_EQ' });
const seccompProfile = {
  defaultAction: 'SCMP_ACT_ALLOW',
  syscalls: [
    { names: ['mount'], action: 'SCMP_ACT_ERRNO', errnoRet: notPermitted },
    // As a kernel without nfnetlink answers.
    {
      names: ['socket'],
      args: [isEqual(netlink, 0), isEqual(netfilter, 2)],
      action: 'SCMP_ACT_ERRNO',
      errnoRet: protocolNotSupported,
    },
  ],
};

const { getEngine, onSameMachine } = useEngine(() => {
  const path = join(stateFolder, 'seccomp.json');
  mkdirSync(stateFolder, { recursive: true });
  writeFileSync(path, JSON.stringify(seccompProfile));
  return startDocker('docker', { 'seccomp-profile': path });
});

/** The reason for a refused permission names no version of Linux. */
const oldKernel = /nftables.*5\.12/s;

test('doctor names the experiments that are skipped, and why', async () => {
  const { stdout } = await onSameMachine().start('doctor').ended;
  console.log(stdout);
  // Only the first line of a finding is not indented.
  const findAbout = (experiment: string) => stdout.split(/\n(?! )/).find((each) => each.includes(experiment));
  expect(findAbout('lossy-leader')).toMatch(oldKernel);
  expect(findAbout('disk-is-slow')).toContain('FUSE');
});

test('run refuses such an experiment', async () => {
  expect(await expectExit(onSameMachine().start('run lossy-leader --mode kraft'), 64)).toMatch(oldKernel);
});

test('up refuses slow disks without /dev/fuse', async () => {
  const { machine } = getEngine();
  await machine.run('mount', '--bind', machine.write('no-device', ''), '/dev/fuse');
  onTestFinished(async () => void (await machine.run('umount', '/dev/fuse')));
  const output = await expectExit(onSameMachine().start('up --mode kraft --slow-disks'), 64);
  expect(output).toContain('/dev/fuse');
});

test('inject refuses a fault with the same reason', async () => {
  const user = onSameMachine();
  await expectExit(user.start('up --mode kraft --brokers 1 --controllers 1'));
  const refusal = await user.start('inject dns broker-1').ended;
  await expectExit(user.start('down'));
  expect(refusal.status).toBe(64);
  expect(refusal.stderr).toMatch(oldKernel);
});
