/** Real processes and the real `ps`, with changes to what /proc shows. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { findProcess } from '../../src/base/process-table.ts';
import { readIfExists } from '../../src/base/read-files.ts';
import { startCommand } from '../../src/jobs/watch/user-command.ts';

const system = vi.hoisted(() => ({ hasProc: true, bootId: 'first' }));
vi.mock('../../src/base/read-files.ts', async (original) => {
  const real = await original<{ readIfExists: typeof readIfExists }>();
  return {
    readIfExists(path: string) {
      if (path.startsWith('/proc/') && !system.hasProc) return undefined;
      return path.endsWith('/boot_id') ? system.bootId : real.readIfExists(path);
    },
  };
});
afterEach(() => void vi.unstubAllEnvs());

/** A process computes its label only once. */
function loadOwners() {
  vi.resetModules();
  return import('../../src/base/process-owner.ts');
}

describe.each([true, false])('with /proc: %s', (hasProc) => {
  test('a signal for a command also reaches its grandchildren', async () => {
    system.hasProc = hasProc;
    using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-tree-'));
    const FILE = join(folder.path, 'pid');
    const script = '(sleep 300 & echo $! > "$FILE"; wait) & wait';
    const command = startCommand(['sh', '-c', script], { FILE }, console.error);
    await expect.poll(() => readIfExists(FILE), { timeout: 20_000 }).toMatch(/\n/);
    const isRunning = () => findProcess(Number(readIfExists(FILE)))?.isZombie === false;
    expect(isRunning()).toBe(true);
    await command.forward('SIGTERM');
    await expect.poll(isRunning, { timeout: 20_000 }).toBe(false);
  });

  test('an owner is dead as soon as it is a zombie, or its pid belongs to another process', async () => {
    system.hasProc = hasProc;
    const { getOwnLabel, isOwnerDead } = await loadOwners();
    // A stopped parent cannot ask for the exit status of its child.
    const parent = spawn('sh', ['-c', 'sleep 300 & echo $!; wait']);
    onTestFinished(() => void parent.kill('SIGKILL'));
    const pid = Number(await once(parent.stdout, 'data'));
    parent.kill('SIGSTOP');
    const owner = { ...JSON.parse(getOwnLabel()), pid, startedAt: findProcess(pid)!.startedAt };
    expect(isOwnerDead(JSON.stringify(owner))).toBe(false);
    expect(isOwnerDead(JSON.stringify({ ...owner, startedAt: 'earlier' }))).toBe(true);
    process.kill(pid);
    await expect.poll(() => isOwnerDead(JSON.stringify(owner)), { timeout: 20_000 }).toBe(true);
  });
});

test('a running owner is alive even if neither /proc nor ps shows it', async () => {
  system.hasProc = false;
  const { getOwnLabel, isOwnerDead } = await loadOwners();
  const label = getOwnLabel();
  vi.stubEnv('PATH', '/no/programs');
  expect(findProcess(process.pid)).toBeUndefined();
  expect(isOwnerDead(label)).toBe(false);
  expect(isOwnerDead(JSON.stringify({ ...JSON.parse(label), pid: 2 ** 22 + 1 }))).toBe(true);
});

test.runIf(process.platform === 'linux')(
  'a reboot ends an owner, but the boot of a clone does not',
  async () => {
    system.hasProc = true;
    const { getOwnLabel, isOwnerDead } = await loadOwners();
    const label = getOwnLabel();
    system.bootId = 'second';
    expect(isOwnerDead(label)).toBe(true);
    vi.stubEnv('XDG_STATE_HOME', '/state/of/the/clone');
    expect(isOwnerDead(label)).toBe(false);
  },
);
