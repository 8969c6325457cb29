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

const withoutNftables = "the engine's kernel lacks nftables, or is older than Linux 5.12";
const withoutMount = 'the engine does not allow containers to mount FUSE, which slow and failing disks need';

test('doctor names the experiments that are skipped, and why', async () => {
  const { stdout } = await onSameMachine().start('doctor').ended;
  console.log(stdout);
  const text = stdout.replaceAll(/\s+/g, ' ');
  expect(text).toMatch(new RegExp(`lossy-leader[\\w, -]* cannot run, because ${withoutNftables}`));
  expect(text).toMatch(new RegExp(`disk-is-slow[\\w, -]* cannot run, because ${withoutMount}`));
});

test('a suite skips these experiments, and run refuses them by name', async () => {
  const user = onSameMachine();
  const project = 'mode: kraft\nsuites: { short: [kill-leader, lossy-leader, slow-disk-leader] }\n';
  writeFileSync(join(user.home, 'kafka-chaos.yaml'), project);
  const plan = await expectExit(user.start('run --suite short --dry-run'));
  expect(plan).toContain(`skipped lossy-leader, because ${withoutNftables}`);
  expect(plan).toContain(`skipped slow-disk-leader, because ${withoutMount}`);
  const refusal = await expectExit(user.start('run lossy-leader'), 64);
  expect(refusal).toContain(`lossy-leader cannot run on this cluster: ${withoutNftables}`);
  expect(refusal).not.toContain('booting');
});

test('up refuses slow disks without /dev/fuse', async () => {
  const { machine } = getEngine();
  await machine.run('mount', '--bind', machine.write('no-device', ''), '/dev/fuse');
  onTestFinished(async () => void (await machine.run('umount', '/dev/fuse')));
  const output = await expectExit(onSameMachine().start('up --mode kraft --slow-disks'), 64);
  expect(output).toContain('the engine has no /dev/fuse');
});

test('inject refuses a fault with the same reason', async () => {
  const user = onSameMachine();
  await expectExit(user.start('up --mode kraft --brokers 1 --controllers 1'));
  const refusal = await user.start('inject dns broker-1').ended;
  await expectExit(user.start('down'));
  expect(refusal.status).toBe(64);
  expect(refusal.stderr.replaceAll(/\s+/g, ' ')).toContain(withoutNftables);
});
